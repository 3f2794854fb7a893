package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExceptionConverterTest {
    @ParameterizedTest
    @EnumSource(
            value = Status.Code.class,
            names = {"UNAVAILABLE", "DEADLINE_EXCEEDED", "CANCELLED", "RESOURCE_EXHAUSTED", "UNKNOWN", "INTERNAL"})
    void lostConnectionToAServiceIsServiceUnavailable(Status.Code code) {
        assertThat(code(GrpcStatusConverter.fromStatus(code.toStatus().asRuntimeException()), false))
                .isEqualTo(S3ErrorCode.SERVICE_UNAVAILABLE);
    }

    @Test
    void aMinorityAnswersWithItsReason() {
        S3ErrorException error =
                ExceptionConverter.toS3(RefusalReason.NO_PRIMARY.failure("this node is alone"), "an id", false);
        assertThat(error.code()).isEqualTo(S3ErrorCode.SERVICE_UNAVAILABLE);
        assertThat(error.text()).isEqualTo("This node is alone. Please try again later.");
    }

    @Test
    void unexpectedExceptionIsAnInternalError() {
        assertThat(code(new IllegalStateException("unexpected"), false)).isEqualTo(S3ErrorCode.INTERNAL_ERROR);
        assertThat(code(new ServiceFailure(ServiceFailure.Kind.INTERNAL, "INTERNAL", "unexpected"), false))
                .isEqualTo(S3ErrorCode.INTERNAL_ERROR);
    }

    @Test
    void unexpectedExceptionDuringShutdownIsRetryable() {
        assertThat(code(new RejectedExecutionException("shut down"), true)).isEqualTo(S3ErrorCode.SERVICE_UNAVAILABLE);
        assertThat(code(new UncheckedIOException(new IOException("closed")), true))
                .isEqualTo(S3ErrorCode.SERVICE_UNAVAILABLE);
        assertThat(code(new S3ErrorException(S3ErrorCode.NO_SUCH_KEY), true)).isEqualTo(S3ErrorCode.NO_SUCH_KEY);
    }

    private static S3ErrorCode code(Throwable failure, boolean stopping) {
        return ExceptionConverter.toS3(failure, "an id", stopping).code();
    }
}
