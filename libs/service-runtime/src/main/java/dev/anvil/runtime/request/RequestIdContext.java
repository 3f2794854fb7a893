package dev.anvil.runtime.request;

import io.grpc.Metadata;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** The id of the request that the current thread serves. */
public final class RequestIdContext {
    /** The key in SLF4J's MDC, and thereby in structured logs. */
    public static final String KEY = "requestId";

    static final Metadata.Key<String> HEADER = Metadata.Key.of("anvil-request-id", Metadata.ASCII_STRING_MARSHALLER);
    private static final int MAX_LENGTH = 64;
    private static final Scope UNCHANGED = () -> {};

    /** Restores the previous id when it is closed. */
    @FunctionalInterface
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    private RequestIdContext() {}

    /** Sets the id for log entries and calls of this thread until the returned object is closed. */
    public static Scope enter(String id) {
        @Nullable String previous = current();
        if (id.equals(previous)) {
            // A call within the process may be served by the thread of its caller.
            return UNCHANGED;
        }
        MDC.put(KEY, id);
        return previous == null ? () -> MDC.remove(KEY) : () -> MDC.put(KEY, previous);
    }

    /** Returns null if the thread does not serve a request. */
    public static @Nullable String current() {
        return MDC.get(KEY);
    }

    /** Wraps work that another thread does for the current request. */
    public static Runnable propagate(Runnable work) {
        @Nullable String id = current();
        if (id == null) {
            return work;
        }
        return () -> {
            try (Scope _ = enter(id)) {
                work.run();
            }
        };
    }

    /** Validates an id that was received from outside, because it is written to the log. */
    static boolean isValid(@Nullable String id) {
        if (id == null || id.isEmpty() || id.length() > MAX_LENGTH) {
            return false;
        }
        for (int index = 0; index < id.length(); index++) {
            char c = id.charAt(index);
            if (!(c >= '0' && c <= '9' || c >= 'A' && c <= 'Z' || c >= 'a' && c <= 'z' || c == '-')) {
                return false;
            }
        }
        return true;
    }

    /** Ids are no secrets, so they need no secure source of randomness. */
    public static String newId() {
        return HexFormat.of()
                .withUpperCase()
                .toHexDigits(ThreadLocalRandom.current().nextLong());
    }
}
