import derrno.*;
import java.time.Duration;
import java.util.Objects;
import java.util.Scanner;

/**
 * Without arguments, a client of the fault matrix; see tests/suites/matrix/README.md. Given the
 * address of a healthy server and one that refuses connections, provokes the everyday errors.
 */
abstract class Driver {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final Retry READ = Retry.of(PATIENCE, Operation.READ.newSession());

    /** The options of a write. {@code keyAge} is null unless it is resumed. */
    record How(Duration timeout, Duration keyAge) {
        static How parse(String[] words) {
            String option = words.length > 3 ? words[3] : "";
            Duration value = option.isEmpty() ? null : Duration.ofMillis(Long.parseLong(words[4]));
            return switch (option) {
                case "" -> new How(PATIENCE, null);
                case "timeout" -> new How(value, null);
                case "resumed" -> new How(PATIENCE, value);
                default -> throw new AssertionError("unknown option: " + option);
            };
        }

        boolean isResumed() { return keyAge != null; }

        Retry plain() { return Retry.of(timeout, Operation.SINGLE_WRITE.newSession()); }
    }

    /** Closed in the background, because a client that is cut off can wait for a long time. */
    AutoCloseable client;
    private int mistakes;

    abstract void open(String address, String name, int timeoutMs) throws Exception;

    abstract void write(String write, String key, How how) throws Exception;

    abstract void everyday(String address, String nowhere) throws Exception;

    void lock() throws Exception {
        throw new UnsupportedOperationException();
    }

    final void run(String... args) {
        var answers = System.out;
        System.setOut(System.err); // some clients log to standard output
        try {
            if (args.length > 0) {
                everyday(args[0], args[1]);
            }
            for (var lines = new Scanner(System.in); args.length == 0 && lines.hasNextLine(); ) {
                answers.println(answer(lines.nextLine().split(" ")).replace('\n', ' '));
            }
        } catch (Throwable error) {
            error.printStackTrace();
            mistakes++;
        }
        Runtime.getRuntime().halt(Math.min(mistakes, 1)); // do not wait for the clients' threads
    }

    private String answer(String[] words) {
        try {
            if (words[0].equals("write")) {
                write(words[1], words[2], How.parse(words));
                return "done";
            } else if (words[0].equals("lock")) {
                lock();
                return "ok";
            }
            AutoCloseable old = client;
            client = null;
            new Thread(() -> thrown(() -> old.close())).start();
            if (words[0].equals("open")) {
                open(words[1], words[2], Integer.parseInt(words[3]));
            }
            return "ok";
        } catch (InDoubtException error) {
            return "doubt " + error.getMessage() + " " + error.getCause();
        } catch (Exception error) {
            return (words[0].equals("write") ? "failed " : "error ") + error;
        }
    }

    static Exception thrown(Retry.Action<Exception> call) {
        try {
            call.run();
            return null;
        } catch (Exception error) {
            return error;
        }
    }

    /** The call must fail with this code, and not be in doubt if it was sent once to one server. */
    final void rejected(String code, Retry.Action<Exception> call) {
        expect(code, false, call);
    }

    final void inDoubt(String code, Retry.Action<Exception> call) {
        expect(code, true, call);
    }

    private void expect(String code, boolean isInDoubt, Retry.Action<Exception> call) {
        Exception error = Objects.requireNonNullElse(thrown(call), new Exception("no error"));
        Status status = Derrno.fromError(error, Fact.SENT_ONCE, Fact.UNREPLICATED);
        if (!same(code + " " + isInDoubt, status.name() + " " + status.isInDoubt())) {
            error.printStackTrace();
        }
    }

    final <E extends Exception> E throwsA(Class<E> type, Retry.Action<Exception> call) {
        Exception error = thrown(call);
        if (!type.isInstance(error)) {
            throw new AssertionError("expected " + type.getName() + ", found " + error, error);
        }
        return type.cast(error);
    }

    final boolean same(Object expected, Object found) {
        if (!Objects.equals(expected, found)) {
            new AssertionError("expected " + expected + ", found " + found).printStackTrace();
            mistakes++;
        }
        return Objects.equals(expected, found);
    }
}
