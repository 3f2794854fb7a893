package dev.anvil.standalone.output;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import dev.anvil.runtime.log.EscapingLayout;
import dev.anvil.runtime.log.LogLevel;
import dev.anvil.runtime.log.StartupWaitLog;
import dev.anvil.standalone.setting.LogFormat;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.springframework.boot.logging.logback.StructuredLogEncoder;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * The common log of all services in the process, {@code anvil.log}, with a limited size. Spring Boot's logging setup of
 * the services is disabled, because each would replace that of the others.
 */
public final class InstanceLogFile {
    /** The request id is in brackets, as in the logs of separate services. */
    private static final String PATTERN =
            "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] [%X{requestId:-}] %logger{36}: %msg%n";

    private static final long FILE_BYTES = 20L << 20;
    private static final int MAX_OLD_FILES = 3;

    private final LoggerContext context;
    private final LogFormat format;

    private InstanceLogFile(LoggerContext context, LogFormat format) {
        this.context = context;
        this.format = format;
    }

    public static InstanceLogFile to(Path file, LogFormat format, LogLevel level) {
        InstanceLogFile log = to(file, format, level, (LoggerContext) LoggerFactory.getILoggerFactory());
        replaceJavaLogging();
        return log;
    }

    /** Tomcat and gRPC use java.util.logging, which would write to the terminal. */
    static void replaceJavaLogging() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
    }

    static InstanceLogFile to(Path file, LogFormat format, LogLevel level, LoggerContext context) {
        context.reset();
        InstanceLogFile log = new InstanceLogFile(context, format);
        setLevels(context, level);
        log.rootLogger().addAppender(log.file(file));
        log.startupWaitLogger().addAppender(log.start(terminal()));
        return log;
    }

    static void setLevels(LoggerContext context, LogLevel level) {
        level.byLogger().forEach((logger, its) -> context.getLogger(logger).setLevel(Level.toLevel(its.name())));
        // The INFO messages of these libraries are only useful to developers.
        context.getLogger("org.springframework").setLevel(Level.WARN);
        context.getLogger("org.apache").setLevel(Level.WARN);
        // Ratis warns of each message that a stopped member does not answer.
        context.getLogger("org.apache.ratis").setLevel(Level.ERROR);
        // The gateway reports the outage of a broker in one line.
        context.getLogger("org.apache.kafka").setLevel(Level.OFF);
        context.getLogger("com.rabbitmq").setLevel(Level.OFF);
        context.getLogger("com.zaxxer.hikari").setLevel(Level.WARN);
        // As in metadata.yml: the health check reports a database that is not reachable, in one line.
        context.getLogger("com.zaxxer.hikari.pool.ProxyConnection").setLevel(Level.ERROR);
        context.getLogger("com.zaxxer.hikari.pool.PoolBase").setLevel(Level.ERROR);
        // As in anvil-service.yml, which has the reasons.
        context.getLogger("io.grpc.internal.ManagedChannelImpl").setLevel(Level.ERROR);
        context.getLogger("io.netty.handler.codec.http2").setLevel(Level.WARN);
        context.getLogger("org.springframework.web.servlet.PageNotFound").setLevel(Level.ERROR);
        // As in gateway.yml.
        context.getLogger("io.grpc.netty.NettyServerTransport.connections").setLevel(Level.WARN);
        context.getLogger("io.grpc.netty.NettyServerHandler").setLevel(Level.ERROR);
        context.getLogger("io.netty.handler.ssl.SslHandler").setLevel(Level.ERROR);
        // As in console.yml.
        context.getLogger("org.apache.catalina.loader.WebappClassLoaderBase").setLevel(Level.ERROR);
    }

    /**
     * From now on, warnings also appear on the terminal. With a structured log format all lines do, because they are
     * usually collected from the output of a container.
     */
    public void showOnTerminal() {
        startupWaitLogger().detachAndStopAllAppenders();
        ConsoleAppender<ILoggingEvent> terminal = terminal();
        if (format == LogFormat.TEXT) {
            ThresholdFilter warnings = new ThresholdFilter();
            warnings.setLevel(Level.WARN.toString());
            warnings.start();
            terminal.addFilter(warnings);
        }
        rootLogger().addAppender(start(terminal));
    }

    private static ConsoleAppender<ILoggingEvent> terminal() {
        ConsoleAppender<ILoggingEvent> terminal = new ConsoleAppender<>();
        terminal.setTarget("System.err");
        return terminal;
    }

    /** Messages about what the start is waiting for are shown on the terminal from the beginning. */
    private ch.qos.logback.classic.Logger startupWaitLogger() {
        return context.getLogger(StartupWaitLog.LOG.getName());
    }

    private ch.qos.logback.classic.Logger rootLogger() {
        return context.getLogger(Logger.ROOT_LOGGER_NAME);
    }

    private RollingFileAppender<ILoggingEvent> file(Path file) {
        RollingFileAppender<ILoggingEvent> appender = new BatchingFileAppender(context);
        appender.setFile(file.toString());
        FixedWindowRollingPolicy window = new FixedWindowRollingPolicy();
        window.setContext(context);
        window.setParent(appender);
        window.setFileNamePattern(file + ".%i");
        window.setMinIndex(1);
        window.setMaxIndex(MAX_OLD_FILES);
        window.start();
        SizeBasedTriggeringPolicy<ILoggingEvent> size = new SizeBasedTriggeringPolicy<>();
        size.setContext(context);
        size.setMaxFileSize(new FileSize(FILE_BYTES));
        size.start();
        appender.setRollingPolicy(window);
        appender.setTriggeringPolicy(size);
        start(appender);
        return appender;
    }

    private <A extends OutputStreamAppender<ILoggingEvent>> A start(A appender) {
        Encoder<ILoggingEvent> encoder = format == LogFormat.TEXT ? textEncoder() : jsonEncoder();
        encoder.setContext(context);
        encoder.start();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }

    private Encoder<ILoggingEvent> textEncoder() {
        PatternLayout layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern(PATTERN);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setLayout(new EscapingLayout(layout));
        return encoder;
    }

    /**
     * The same encoder that Spring Boot uses for separate services. It reads the service name from the logging context.
     */
    private Encoder<ILoggingEvent> jsonEncoder() {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addLast(new MapPropertySource("anvil", Map.of("spring.application.name", "anvil")));
        context.putObject(Environment.class.getName(), environment);
        StructuredLogEncoder encoder = new StructuredLogEncoder();
        encoder.setFormat(format.name().toLowerCase(Locale.ROOT));
        return encoder;
    }
}
