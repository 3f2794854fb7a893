package dev.anvil.postgres.member;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grpc.Status;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class StatusCallLogTest {
    @Test
    void warnsOfARefusalOnceUntilTheNodeAnswers() {
        Logger logger = (Logger) LoggerFactory.getLogger(StatusCallLog.class);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        StatusCallLog log = new StatusCallLog();

        log.failed("stopped", failure(Status.UNAVAILABLE));
        log.failed("frozen", failure(Status.UNAVAILABLE.withCause(new SslHandshakeTimeoutException("10 s"))));
        log.failed("secret", failure(Status.UNAUTHENTICATED));
        log.failed("secret", failure(Status.UNAUTHENTICATED));
        log.failed(
                "certificate",
                failure(Status.UNAVAILABLE.withCause(new DecoderException(new SSLHandshakeException("expired")))));
        log.answered("secret");
        log.failed("secret", failure(Status.UNAUTHENTICATED));

        logger.detachAppender(events);
        assertThat(events.list)
                .filteredOn(event -> event.getLevel().equals(Level.WARN))
                .extracting(event -> event.getArgumentArray()[0])
                .containsExactly("secret", "certificate", "secret");
    }

    private static IOException failure(Status status) {
        return new IOException(status.asRuntimeException());
    }
}
