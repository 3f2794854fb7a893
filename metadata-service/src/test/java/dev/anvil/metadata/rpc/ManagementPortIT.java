package dev.anvil.metadata.rpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The defences that each service gets from service-runtime if it runs as a process of its own. */
class ManagementPortIT {
    private final RunningService service = RunningService.shared();

    @ParameterizedTest
    @ValueSource(strings = {"?a=%zz", ";a=%zz"})
    void addressThatCannotBeDecodedIsAnErrorOfTheClient(String parameter) throws IOException {
        URI address = service.management("/");
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            socket.getOutputStream()
                    .write(("GET /actuator/health" + parameter + " HTTP/1.0\r\n\r\n").getBytes(US_ASCII));
            // Tomcat's own answer, after it has logged the exception, has a body.
            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .startsWith("HTTP/1.1 400")
                    .endsWith("\r\n\r\n");
        }
    }

    @Test
    void textsOfClientsCannotControlTheTerminalOrForgeLinesOfTheLog() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        var console = (OutputStreamAppender<ILoggingEvent>)
                root.iteratorForAppenders().next();
        LoggingEvent event = new LoggingEvent("", root, Level.WARN, "key \u001b[2J\n2026-12-26 INFO", null, null);
        assertThat(new String(console.getEncoder().encode(event), US_ASCII))
                .endsWith("key \\x1b[2J\n 2026-12-26 INFO\n");
    }
}
