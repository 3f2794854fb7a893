package dev.anvil.console.peer;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Information that the person may not be allowed to see, although the rest of the page is allowed. */
public final class EmptyIfAccessDenied {
    private EmptyIfAccessDenied() {}

    /** Returns empty if the call is denied. */
    public static <T> Optional<T> get(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (AwsServiceException e) {
            if (e.awsErrorDetails() != null
                    && "AccessDenied".equals(e.awsErrorDetails().errorCode())) {
                return Optional.empty();
            }
            throw e;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
