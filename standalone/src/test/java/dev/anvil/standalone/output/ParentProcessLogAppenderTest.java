package dev.anvil.standalone.output;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ParentProcessLogAppenderTest {
    private static final String NAME = "dev.anvil.forwarded";

    private final Logger logger = (Logger) LoggerFactory.getLogger(NAME);
    private final ListAppender<ILoggingEvent> events = new ListAppender<>();

    @BeforeEach
    void start() {
        events.start();
        logger.addAppender(events);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(events);
    }

    @Test
    void eventsKeepTheirLevelRequestAndLines() {
        String line =
                ParentProcessLogAppender.line("WARN", NAME, "request-1", "no {} answer\tfrom S3\n  at Client.java\n");
        assertThat(line).doesNotContain("\n");
        assertThat(ParentProcessLogAppender.log(line)).isTrue();
        ILoggingEvent event = events.list.getFirst();
        assertThat(event.getLevel()).isEqualTo(Level.WARN);
        assertThat(event.getFormattedMessage()).isEqualTo("no {} answer\tfrom S3\n  at Client.java");
        assertThat(event.getMDCPropertyMap()).containsEntry("requestId", "request-1");
    }

    @Test
    void longMessagesAreCut() {
        assertThat(ParentProcessLogAppender.line("INFO", NAME, "", "x".repeat(1 << 20)))
                .hasSizeLessThan(20_000);
    }

    @Test
    void otherOutputIsNoEvent() {
        assertThat(ParentProcessLogAppender.log("Terminating due to java.lang.OutOfMemoryError: Java heap space"))
                .isFalse();
        assertThat(ParentProcessLogAppender.log("log\tLOUD\t" + NAME + "\t\ttext"))
                .isFalse();
        assertThat(events.list).isEmpty();
    }
}
