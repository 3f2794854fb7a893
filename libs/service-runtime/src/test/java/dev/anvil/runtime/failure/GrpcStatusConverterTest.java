package dev.anvil.runtime.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.read.ListAppender;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

class GrpcStatusConverterTest {
    @ParameterizedTest
    @EnumSource(Kind.class)
    void refusalIsTransmittedUnchanged(Kind kind) {
        StatusException sent = GrpcStatusConverter.toStatus(new ServiceFailure(kind, "SOME_REASON", "a sentence"));
        ServiceFailure arrived =
                GrpcStatusConverter.fromStatus(new StatusRuntimeException(sent.getStatus(), sent.getTrailers()));
        assertThat(arrived.kind()).isEqualTo(kind);
        assertThat(arrived.reason()).isEqualTo("SOME_REASON");
        assertThat(arrived.message()).isEqualTo("a sentence");
    }

    @Test
    void unexpectedExceptionDoesNotRevealItsMessage() {
        StatusException sent = GrpcStatusConverter.toStatus(new IllegalStateException("password=hunter2"));
        assertThat(sent.getStatus().getCode()).isEqualTo(Status.Code.INTERNAL);
        assertThat(sent.getStatus().getDescription()).doesNotContain("hunter2");
    }

    /**
     * Many methods of the JDK throw it, also for unreadable rows. It is an error of the caller only if {@link
     * RequestArguments} throws it.
     */
    @Test
    void illegalArgumentExceptionIsLoggedAndNotSentToTheCaller() {
        IllegalArgumentException bug = new IllegalArgumentException("No enum constant Mode.GOVERNMENT");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(GrpcStatusConverter.class);
        logger.addAppender(log);
        StatusException sent;
        try {
            sent = GrpcStatusConverter.toStatus(bug);
        } finally {
            logger.detachAppender(log);
        }
        assertThat(sent.getStatus().getCode()).isEqualTo(Status.Code.INTERNAL);
        assertThat(sent.getStatus().getDescription()).doesNotContain("Mode");
        assertThat(log.list)
                .extracting(line -> ((ThrowableProxy) line.getThrowableProxy()).getThrowable())
                .containsExactly(bug);
    }

    @Test
    void unreadableRequestIsInvalid() {
        assertThatThrownBy(() -> RequestArguments.read("not a uuid", UUID::fromString))
                .isInstanceOfSatisfying(ServiceFailure.class, refusal -> {
                    assertThat(refusal.kind()).isEqualTo(Kind.INVALID);
                    assertThat(refusal.message()).contains("not a uuid");
                });
    }

    @Test
    void internalErrorOfAServiceIsInternalForItsCaller() {
        StatusException sent = GrpcStatusConverter.toStatus(new IllegalStateException("unexpected"));
        assertThat(GrpcStatusConverter.fromStatus(new StatusRuntimeException(sent.getStatus(), sent.getTrailers()))
                        .kind())
                .isEqualTo(Kind.INTERNAL);
    }

    /**
     * These codes are not sent by Anvil's services: a stream was reset, an answer was incomplete, or the connection was
     * lost.
     */
    @ParameterizedTest
    @EnumSource(
            value = Status.Code.class,
            names = {"UNAVAILABLE", "DEADLINE_EXCEEDED", "CANCELLED", "RESOURCE_EXHAUSTED", "UNKNOWN", "INTERNAL"})
    void failureOfTheConnectionIsUnavailable(Status.Code code) {
        assertThat(GrpcStatusConverter.fromStatus(code.toStatus().asRuntimeException())
                        .kind())
                .isEqualTo(Kind.UNAVAILABLE);
        assertThat(GrpcStatusConverter.fromStatus(code.toStatus().asRuntimeException(new Metadata()))
                        .kind())
                .isEqualTo(Kind.UNAVAILABLE);
    }

    @Test
    void lostConnectionIsUnavailable() {
        assertThat(GrpcStatusConverter.fromStatus(Status.DEADLINE_EXCEEDED.asRuntimeException())
                        .kind())
                .isEqualTo(Kind.UNAVAILABLE);
    }
}
