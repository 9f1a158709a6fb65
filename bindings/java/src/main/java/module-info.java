/**
 * Reports what an error means, whether the failed write may have been applied, and whether it is
 * safe to retry. Start with {@link derrno.Derrno} and {@link derrno.Retry}.
 *
 * <p>All types are safe to share between threads. A {@code null} argument throws {@link
 * NullPointerException}.
 */
module derrno {
    exports derrno;
}
