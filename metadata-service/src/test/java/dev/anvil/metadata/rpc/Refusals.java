package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.StatusRuntimeException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Reads a refusal as a gateway does. */
final class Refusals {
    private Refusals() {}

    static ServiceFailure of(ThrowingCallable call) {
        return GrpcStatusConverter.fromStatus(catchThrowableOfType(StatusRuntimeException.class, call));
    }

    static void assertRefused(RefusalReason reason, ThrowingCallable call) {
        assertThat(of(call).reason()).isEqualTo(reason.name());
    }
}
