package derrno;

import io.nats.client.JetStreamApiException;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Reads the deduplication windows of streams, with one lookup at a time. When many replies are lost
 * at once, the server is in trouble, and must not get two more requests for each of them.
 */
final class Windows {
    private static final class Window {
        final long readAt = System.nanoTime();
        final List<String> subjects;
        final Duration length;

        Window(StreamConfiguration stream) {
            subjects = stream.getSubjects();
            Duration window = stream.getDuplicateWindow();
            length = window == null ? Duration.ZERO : window;
        }
    }

    private final Link link;

    // The object's monitor guards these.
    private final Map<String, Window> byStream = new HashMap<>();
    /** The latest lookup, whose result is null if no stream has its subject. */
    private FutureTask<Window> lookup;

    private String lookupSubject;

    Windows(Link link) {
        this.link = link;
    }

    /** Returns a window that was read after {@code since}, so that a change is not missed. */
    Duration find(String subject, long since) throws Stop, InterruptedException {
        while (true) {
            FutureTask<Window> shared;
            boolean isOurs;
            synchronized (this) {
                for (Window window : byStream.values()) {
                    if (window.readAt - since >= 0
                            && window.subjects.stream().anyMatch(each -> matches(each, subject))) {
                        return window.length;
                    }
                }
                if (lookup == null || lookup.isDone()) {
                    lookup = new FutureTask<>(() -> read(subject));
                    lookupSubject = subject;
                }
                shared = lookup;
                isOurs = lookupSubject.equals(subject);
            }
            shared.run(); // returns at once if another thread runs it
            try {
                Window window = shared.get();
                if (isOurs && window == null) {
                    throw unknown(null);
                } else if (isOurs) {
                    return window.length;
                }
            } catch (ExecutionException wrapper) {
                Throwable failure = wrapper.getCause();
                if (failure instanceof Error) {
                    throw (Error) failure;
                }
                boolean isAboutOtherCall = failure.getCause() instanceof InterruptedException
                        ? !Thread.currentThread().isInterrupted()
                        : !isOurs && Derrno.fromError(failure).kind() == Kind.NOT_FOUND;
                if (!isAboutOtherCall) {
                    throw unknown((Exception) failure);
                }
            }
        }
    }

    private Window read(String subject) throws IOException, JetStreamApiException {
        List<String> names = link.streams().getStreamNames(subject);
        if (names.isEmpty()) {
            return null;
        }
        var window = new Window(link.configuration(names.get(0)));
        synchronized (this) {
            byStream.put(names.get(0), window);
        }
        return window;
    }

    private static Stop unknown(Exception failure) {
        return new Stop(
                StopReason.DEDUP_WINDOW,
                "the stream's window could not be read; the server may be down; if it was up, "
                        + "call `withDedupWindow`, or, unless the subject is mapped, permit "
                        + "$JS.API.STREAM.NAMES and $JS.API.STREAM.INFO.*",
                failure);
    }

    private static boolean matches(String pattern, String subject) {
        String[] expected = pattern.split("\\.");
        String[] tokens = subject.split("\\.");
        for (int i = 0; i < Math.min(expected.length, tokens.length); i++) {
            if (expected[i].equals(">")) {
                return true;
            } else if (!expected[i].equals("*") && !expected[i].equals(tokens[i])) {
                return false;
            }
        }
        return expected.length == tokens.length;
    }
}
