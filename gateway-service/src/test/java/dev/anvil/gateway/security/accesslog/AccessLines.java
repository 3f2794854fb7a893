package dev.anvil.gateway.security.accesslog;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Captures the access log until it is closed. */
public final class AccessLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.anvil.gateway.access");
    private final List<ILoggingEvent> lines = new CopyOnWriteArrayList<>();

    public AccessLines() {
        setContext(logger.getLoggerContext());
        start();
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent line) {
        // Stores the values of the current thread, such as the MDC, in the event.
        line.prepareForDeferredProcessing();
        lines.add(line);
    }

    /** Returns the lines of the request with this id. */
    public List<ILoggingEvent> of(String id) {
        return lines.stream()
                .filter(line -> line.getFormattedMessage().startsWith(id + " "))
                .toList();
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        stop();
    }
}
