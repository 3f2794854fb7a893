package dev.anvil.client;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;

/** The reason that servers add to the status of a refused call. */
public final class RefusalReasonTrailer {
    private static final Metadata.Key<String> REASON =
            Metadata.Key.of("anvil-reason", Metadata.ASCII_STRING_MARSHALLER);

    private RefusalReasonTrailer() {}

    /** Returns whether object lock or a locked snapshot has refused the call. No further permission would help then. */
    public static boolean isLocked(StatusRuntimeException failure) {
        return reasonOf(failure).equals("OBJECT_LOCKED");
    }

    /** Returns whether a restore or a merge was refused because of the encryption settings of the bucket. */
    public static boolean isEncryptionRefused(StatusRuntimeException failure) {
        return reasonOf(failure).equals("ENCRYPTION_REFUSED");
    }

    /** Returns whether the gateway was reached, and has answered that a service or a drive is unavailable. */
    public static boolean isUnavailableBehindGateway(Throwable failure) {
        Metadata trailers = Status.trailersFromThrowable(failure);
        return Status.fromThrowable(failure).getCode() == Status.Code.UNAVAILABLE
                && trailers != null
                && trailers.containsKey(REASON);
    }

    /** Returns whether the gateway cannot list the nodes, because it reaches no membership service. */
    public static boolean lacksMembership(StatusRuntimeException failure) {
        return reasonOf(failure).equals("NO_MEMBERSHIP");
    }

    /** Returns why the catalogue has no primary, if the call was refused because of that. */
    public static Optional<String> whyNoPrimary(StatusRuntimeException failure) {
        return Optional.ofNullable(failure.getStatus().getDescription())
                .filter(_ -> reasonOf(failure).equals("NO_PRIMARY"));
    }

    /** Returns the reason, such as {@code NO_SUCH_KEY}, or an empty text. */
    public static String reasonOf(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        String reason = trailers == null ? null : trailers.get(REASON);
        return reason == null ? "" : reason;
    }
}
