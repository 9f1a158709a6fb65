import derrno.*;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** Runs the loop with nothing but derrno's jar, and prints the version of Java and an error. */
class WithoutClients {
    public static void main(String[] args) throws Exception {
        try {
            Retry.of(Duration.ofMinutes(1), Operation.SINGLE_WRITE).run(WithoutClients::timeOut);
        } catch (InDoubtException doubt) {
            System.out.println(Runtime.version().feature() + " " + doubt.stopReason());
        }
        System.out.println("logged: " + new InDoubtException(new Exception("no tea"), null));
    }

    private static void timeOut() throws TimeoutException {
        throw new TimeoutException();
    }
}
