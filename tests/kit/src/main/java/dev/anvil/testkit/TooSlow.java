package dev.anvil.testkit;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Something took longer than its limit. Like a timeout, it lets a {@link TimingSensitive} test run again. */
public final class TooSlow extends AssertionError {
    /** The part of a test that has a time limit. */
    public interface Steps {
        void run() throws Exception;
    }

    private TooSlow(String what, Duration took, Duration limit, @Nullable Throwable cause) {
        super(what + " took " + took.toMillis() + " ms, and the limit is " + limit.toMillis() + " ms", cause);
    }

    public static void assertAtMost(String what, Duration took, Duration limit) {
        if (took.compareTo(limit) > 0) {
            throw new TooSlow(what, took, limit, null);
        }
    }

    /** Runs steps that can succeed only for a limited time. A failure within that time is an ordinary one. */
    public static void runWithin(Duration limit, Steps steps) throws Exception {
        long began = System.nanoTime();
        try {
            steps.run();
        } catch (Exception | AssertionError e) {
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            if (took.compareTo(limit) > 0) {
                throw new TooSlow("The steps until the failure", took, limit, e);
            }
            throw e;
        }
    }

    /** The timeouts of the JDK, Awaitility and the AWS SDK have no common type, so their names decide. */
    public static boolean caused(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause ->
                        cause instanceof TooSlow || cause.getClass().getName().endsWith("TimeoutException"));
    }
}
