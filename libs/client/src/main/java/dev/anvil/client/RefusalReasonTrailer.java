package dev.anvil.client;

import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;

/** The reason that servers add to the status of a refused call. */
public final class RefusalReasonTrailer {
    private static final Metadata.Key<String> REASON =
            Metadata.Key.of("anvil-reason", Metadata.ASCII_STRING_MARSHALLER);

    private RefusalReasonTrailer() {}

    /** Returns whether object lock or a locked snapshot has refused the call. No further permission would help then. */
    public static boolean isLocked(StatusRuntimeException failure) {
        return reasonOf(failure).equals("OBJECT_LOCKED");
    }

    /** Returns the reason, such as {@code NO_SUCH_KEY}, or an empty text. */
    public static String reasonOf(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        String reason = trailers == null ? null : trailers.get(REASON);
        return reason == null ? "" : reason;
    }
}
