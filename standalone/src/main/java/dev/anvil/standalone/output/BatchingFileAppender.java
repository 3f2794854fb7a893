package dev.anvil.standalone.output;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.rolling.RollingFileAppender;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Collects lines of the access log that follow each other closely, because a system call for each costs a tenth of a
 * small request. All other lines are written at once, together with those before them.
 */
final class BatchingFileAppender extends RollingFileAppender<ILoggingEvent> {
    static final String ACCESS_LOGGER = "dev.anvil.gateway.access";

    private static final Duration MAX_DELAY = Duration.ofMillis(200);
    private static final int BUFFER_BYTES = 64 << 10;

    private final AtomicBoolean flushScheduled = new AtomicBoolean();

    BatchingFileAppender(Context context) {
        setContext(context);
        setImmediateFlush(false);
    }

    @Override
    public void setOutputStream(OutputStream file) {
        super.setOutputStream(new BufferedOutputStream(new PlatformThreadOutputStream(file), BUFFER_BYTES));
    }

    @Override
    protected void subAppend(ILoggingEvent event) {
        super.subAppend(event);
        if (!event.getLoggerName().equals(ACCESS_LOGGER)) {
            flush();
        } else if (!flushScheduled.get() && flushScheduled.compareAndSet(false, true)) {
            flush();
            var _ = getContext()
                    .getScheduledExecutorService()
                    .schedule(this::endBatch, MAX_DELAY.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void endBatch() {
        flushScheduled.set(false);
        flush();
    }

    private void flush() {
        streamWriteLock.lock();
        try {
            OutputStream file = getOutputStream();
            if (file != null) {
                file.flush();
            }
        } catch (IOException e) {
            addError("The log cannot be written", e);
        } finally {
            streamWriteLock.unlock();
        }
    }
}
