import derrno.*;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** Runs the loop with nothing but derrno's jar, and prints the version of Java. */
class WithoutClients {
    public static void main(String[] args) throws Exception {
        try {
            Retry.of(Duration.ofMinutes(1), Operation.SINGLE_WRITE).run(WithoutClients::timeOut);
        } catch (InDoubtException doubt) {
            System.out.println(Runtime.version().feature() + " " + doubt.stopReason());
        }
    }

    private static void timeOut() throws TimeoutException {
        throw new TimeoutException();
    }
}
