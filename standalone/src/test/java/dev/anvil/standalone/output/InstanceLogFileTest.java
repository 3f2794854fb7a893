package dev.anvil.standalone.output;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import dev.anvil.runtime.log.LogLevel;
import dev.anvil.runtime.request.RequestIdContext;
import dev.anvil.standalone.setting.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.MDC;

class InstanceLogFileTest {
    @TempDir
    private Path folder;

    @Test
    void textLineContainsTheRequestId() throws IOException {
        assertThat(logged(LogFormat.TEXT)).contains("[ABC123] dev.anvil.test: it went well\n");
    }

    @Test
    void textOfClientsCannotForgeAnEntryOrControlTheTerminal() throws IOException {
        Path file = folder.resolve("anvil.log");
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(MDC.getMDCAdapter());
        InstanceLogFile _ = InstanceLogFile.to(file, LogFormat.TEXT, LogLevel.INFO, context);
        String key = "\u001b[2J\n2026-01-01T00:00:00.000Z ERROR [main] [] forged: entry";
        context.getLogger("dev.anvil.test").warn("Cannot copy {}", key, new IOException(key));
        context.stop();
        assertThat(Files.readString(file))
                .contains("Cannot copy \\x1b[2J\n 2026-01-01", "java.io.IOException: \\x1b[2J\n 2026-01-01", "\n\tat ")
                .doesNotContain("\u001b");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TEXT")
    void jsonLineContainsTheRequestIdAndTheFields(LogFormat format) throws IOException {
        assertThat(logged(format))
                .startsWith("{")
                .endsWith("}\n")
                .hasLineCount(1)
                .contains("requestId\":\"ABC123\"", "status\":200", "it went well");
    }

    @Test
    void debugLevelAppliesToAnvilButNotToLibraries() throws IOException {
        Path file = folder.resolve("anvil.log");
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(MDC.getMDCAdapter());
        InstanceLogFile _ = InstanceLogFile.to(file, LogFormat.TEXT, LogLevel.DEBUG, context);
        context.getLogger("dev.anvil.test").debug("a detail");
        context.getLogger("dev.anvil.test").trace("a smaller detail");
        context.getLogger("io.netty.handler").debug("the headers of a request");
        context.stop();
        assertThat(Files.readString(file)).hasLineCount(1).contains("a detail");
    }

    @Test
    void linesOfTheAccessLogAreWrittenWithoutFurtherLines() throws IOException {
        Path file = folder.resolve("anvil.log");
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(MDC.getMDCAdapter());
        InstanceLogFile _ = InstanceLogFile.to(file, LogFormat.TEXT, LogLevel.INFO, context);
        try {
            context.getLogger(BatchingFileAppender.ACCESS_LOGGER).info("first request");
            assertThat(Files.readString(file)).hasLineCount(1);
            context.getLogger(BatchingFileAppender.ACCESS_LOGGER).info("second request");
            context.getLogger("dev.anvil.test").warn("a warning");
            assertThat(Files.readString(file)).hasLineCount(3);
            context.getLogger(BatchingFileAppender.ACCESS_LOGGER).info("last request");
            // Closing waits for the scheduled tasks.
            context.getScheduledExecutorService().close();
            assertThat(Files.readString(file)).hasLineCount(4);
        } finally {
            context.stop();
        }
    }

    private String logged(LogFormat format) throws IOException {
        Path file = folder.resolve("anvil.log");
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(MDC.getMDCAdapter());
        InstanceLogFile _ = InstanceLogFile.to(file, format, LogLevel.INFO, context);
        try (RequestIdContext.Scope _ = RequestIdContext.enter("ABC123")) {
            context.getLogger("dev.anvil.test")
                    .atInfo()
                    .addKeyValue("status", 200)
                    .log("it went well");
        } finally {
            context.stop();
        }
        return Files.readString(file);
    }
}
