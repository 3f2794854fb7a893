package dev.anvil.runtime.log;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.context.ApplicationListener;

/** Adds {@link EscapingLayout} to the text logs that Spring Boot has configured. Logs in JSON are escaped already. */
public final class EscapingLayoutInstaller implements ApplicationListener<ApplicationContextInitializedEvent> {
    @Override
    public void onApplicationEvent(ApplicationContextInitializedEvent event) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLogger(Logger.ROOT_LOGGER_NAME)
                    .iteratorForAppenders()
                    .forEachRemaining(EscapingLayoutInstaller::install);
        }
    }

    private static void install(Appender<ILoggingEvent> appender) {
        if (appender instanceof OutputStreamAppender<ILoggingEvent> output
                && output.getEncoder() instanceof PatternLayoutEncoder pattern) {
            LayoutWrappingEncoder<ILoggingEvent> escaping = new LayoutWrappingEncoder<>();
            escaping.setContext(pattern.getContext());
            escaping.setCharset(pattern.getCharset());
            escaping.setLayout(new EscapingLayout(pattern.getLayout()));
            escaping.start();
            output.setEncoder(escaping);
        }
    }
}
