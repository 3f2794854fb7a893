package dev.anvil.runtime.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RefusalReasonTest {

    @ParameterizedTest
    @EnumSource(
            value = RefusalReason.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"BORN_IN_FUTURE"})
    void refusalIsTransmittedUnchanged(RefusalReason refusal) {
        StatusException sent = GrpcStatusConverter.toStatus(refusal.failure());
        ServiceFailure arrived =
                GrpcStatusConverter.fromStatus(new StatusRuntimeException(sent.getStatus(), sent.getTrailers()));
        assertThat(arrived.refusal()).isEqualTo(refusal);
        assertThat(arrived.kind()).isEqualTo(refusal.kind());
    }
}
