package dev.anvil.runtime.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StartupWaitLogTest {
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-02T03:04:05Z"));
    private final StartupWaitLog wait = new StartupWaitLog("PostgreSQL at db:5432", now::get);

    @BeforeEach
    void listen() {
        log.start();
        ((Logger) StartupWaitLog.LOG).addAppender(log);
    }

    @AfterEach
    void stop() {
        ((Logger) StartupWaitLog.LOG).detachAppender(log);
    }

    @Test
    void longWaitIsLoggedAtOnceAndThenEveryFiveMinutes() {
        for (int second = 0; second < 600; second++) {
            wait.failed("Connection refused");
            now.updateAndGet(time -> time.plusSeconds(1));
        }
        wait.succeeded();
        wait.succeeded();
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "Waiting for PostgreSQL at db:5432 since 2026-01-02T03:04:05Z: Connection refused",
                        "Waiting for PostgreSQL at db:5432 since 2026-01-02T03:04:05Z: Connection refused",
                        "Reachable: PostgreSQL at db:5432 after 600 s");
    }
}
