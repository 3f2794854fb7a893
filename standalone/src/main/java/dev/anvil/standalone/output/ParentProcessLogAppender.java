package dev.anvil.standalone.output;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import dev.anvil.runtime.log.LogLevel;
import java.io.PrintStream;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.event.Level;

/**
 * The log of a process that another one has started. Each event is a line on the standard output, which the other
 * process writes to its own log.
 */
public final class ParentProcessLogAppender extends AppenderBase<ILoggingEvent> {
    private static final int MAX_CHARACTERS = 16 << 10;
    private static final String REQUEST_ID = "requestId";
    private static final char LINE_BREAK = '\u0001';
    private static final String PREFIX = "log";
    private static final String SEPARATOR = "\t";

    private final PrintStream out;

    private ParentProcessLogAppender(PrintStream out) {
        this.out = out;
    }

    public static void install(PrintStream out) {
        InstanceLogFile.replaceJavaLogging();
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        InstanceLogFile.setLevels(context, LogLevel.read(name -> System.getenv().getOrDefault(name, "")));
        ParentProcessLogAppender log = new ParentProcessLogAppender(out);
        log.setContext(context);
        log.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(log);
    }

    @Override
    protected void append(ILoggingEvent event) {
        out.println(line(
                event.getLevel().toString(),
                event.getLoggerName(),
                Objects.requireNonNullElse(event.getMDCPropertyMap().get(REQUEST_ID), ""),
                event.getFormattedMessage()
                        + Optional.ofNullable(event.getThrowableProxy())
                                .map(exception -> "\n" + ThrowableProxyUtil.asString(exception))
                                .orElse("")));
    }

    static String line(String level, String logger, String requestId, String text) {
        String shortened = text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) + "..." : text;
        return String.join(
                SEPARATOR,
                PREFIX,
                level,
                logger,
                requestId,
                shortened.strip().replace("\r", "").replace('\n', LINE_BREAK));
    }

    /** Logs a line of the other process. Returns false if it is not an event, but other output. */
    public static boolean log(String line) {
        String[] parts = line.split(SEPARATOR, 5);
        if (parts.length < 5 || !parts[0].equals(PREFIX)) {
            return false;
        }
        Optional<Level> level = Stream.of(Level.values())
                .filter(known -> known.name().equals(parts[1]))
                .findFirst();
        if (level.isEmpty()) {
            return false;
        }
        try (MDC.MDCCloseable _ = MDC.putCloseable(REQUEST_ID, parts[3])) {
            LoggerFactory.getLogger(parts[2]).atLevel(level.get()).log(parts[4].replace(LINE_BREAK, '\n'));
        }
        return true;
    }
}
