/**
 * Reports what an error means and whether the failed write may have been applied, and retries it
 * safely. There are three levels:
 *
 * <ul>
 *   <li>{@link derrno.Derrno} classifies an exception.
 *   <li>{@link derrno.RetryingJetStream}, {@link derrno.RetryingKeyValue}, {@link
 *       derrno.RetryingZooKeeper} and {@link derrno.RetryingCurator} write exactly once. They need
 *       their client on the class path.
 *   <li>{@link derrno.Retry} is the retry loop, for any other request.
 * </ul>
 *
 * <p>All types are safe to share between threads. Unless a method says otherwise, a {@code null}
 * argument throws {@link NullPointerException}.
 */
package derrno;
