package dev.anvil.runtime.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.anvil.runtime.failure.RefusalReason;
import java.io.IOException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RepeatedFailureLogFilterTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-02T00:00:00Z"));
    private final LoggerContext context = new LoggerContext();
    private final Logger logger = context.getLogger("relay");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        context.addTurboFilter(new RepeatedFailureLogFilter(now::get));
        log.setContext(context);
        log.start();
        logger.addAppender(log);
    }

    @Test
    void repeatedFailureIsLoggedWithOneStackTraceAndThenHourly() {
        for (int second = 0; second < Duration.ofHours(8).toSeconds(); second++) {
            logger.warn("Region {} cannot be relayed", "eu", new IOException("refused after " + second + " ms"));
            now.updateAndGet(time -> time.plusSeconds(1));
        }
        assertThat(log.list.stream().filter(line -> line.getThrowableProxy() != null))
                .hasSize(1);
        assertThat(log.list).hasSizeBetween(9, 11);
        assertThat(log.list.get(1).getFormattedMessage())
                .isEqualTo("Region eu cannot be relayed (IOException, 60 times since the last line; first logged at"
                        + " 2026-01-02T00:00:00Z)");
    }

    @Test
    void differentAndReturningFailuresHaveTheirOwnStackTraces() {
        for (int round = 0; round < 2; round++) {
            logger.error("It failed", new IOException("refused"));
            logger.error("It failed", new IOException("reset"));
            logger.error("It failed", new IllegalStateException("refused"));
            now.updateAndGet(time -> time.plusSeconds(7_200));
        }
        assertThat(log.list).hasSize(6).allMatch(line -> line.getThrowableProxy() != null);
    }

    @Test
    void linesWithoutAnExceptionAreNotSuppressed() {
        logger.warn("Node {} is down", "a");
        logger.warn("Node {} is down", "a");
        assertThat(log.list).hasSize(2);
    }

    @Test
    void anOutageOfTheCatalogueIsLoggedOnceAndWithoutAStackTrace() {
        for (int round = 0; round < 2; round++) {
            logger.warn("Task {} failed", "a", RefusalReason.NO_PRIMARY.failure());
            logger.warn("Task {} failed", "b", new IllegalStateException(new SQLException("terminated", "57P01")));
        }
        assertThat(log.list)
                .allMatch(line -> line.getThrowableProxy() == null)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("Task a failed: the catalogue has no primary", "Task b failed: terminated");
    }

    @Test
    void anUnreachableNodeIsLoggedWithoutAStackTrace() {
        logger.warn("Task failed", new IllegalStateException(new ConnectException("Connection refused")));
        assertThat(log.list)
                .allMatch(line -> line.getThrowableProxy() == null)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("Task failed: Connection refused");
    }
}
