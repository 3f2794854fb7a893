package dev.anvil.client;

import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;

/** The reason that servers add to the status of a refused call. */
public final class RefusalTrailer {
    private static final Metadata.Key<String> REASON =
            Metadata.Key.of("anvil-reason", Metadata.ASCII_STRING_MARSHALLER);

    private RefusalTrailer() {}

    /** Returns whether object lock or a locked snapshot has refused the call. No further permission would help then. */
    public static boolean isLocked(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        return trailers != null && "OBJECT_LOCKED".equals(trailers.get(REASON));
    }
}
