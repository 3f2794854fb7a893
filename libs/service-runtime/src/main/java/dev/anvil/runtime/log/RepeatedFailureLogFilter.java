package dev.anvil.runtime.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Logs a failure with its stack trace once. While the same failure repeats, a line without a stack trace is logged
 * after one minute, after ten minutes and then every hour, so that a long outage of the database does not fill the log.
 * Two failures are the same if they have the same logger, message pattern, exception type and origin, and the same
 * exception message apart from numbers. A failure that has not occurred for an hour counts as new.
 *
 * <p>An outage of the catalogue is logged with its message instead of a stack trace, because every task meets it in
 * each switch of the primary. So is an unreachable server, which is normal while the nodes of a cluster start.
 *
 * <p>Requests with parameters that cannot be decoded are not logged. Tomcat answers them with status 400, but reports
 * them like failures of the service.
 */
public final class RepeatedFailureLogFilter extends TurboFilter {
    private static final List<Duration> PAUSES =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1));
    private static final int MAX_FAILURES = 500;
    private static final int MAX_CAUSES = 16;

    /** The states of SQL for a failed connection, and for a server that stops or starts. */
    private static final Pattern LOST_SESSION = Pattern.compile("08...|57P..");

    private static final Set<String> INVALID_REQUESTS = Set.of(
            "org.apache.tomcat.util.http.InvalidParameterException",
            "org.apache.tomcat.util.buf.UDecoder$DecodeException");

    /** For example, a connection pool reports how many milliseconds a caller has waited. */
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private record Failure(
            String logger,
            String pattern,
            Class<?> type,
            String message,
            @Nullable StackTraceElement origin) {
        static Failure of(Logger logger, String pattern, Throwable thrown) {
            StackTraceElement[] stack = thrown.getStackTrace();
            return new Failure(
                    logger.getName(),
                    pattern,
                    thrown.getClass(),
                    NUMBER.matcher(String.valueOf(thrown.getMessage())).replaceAll("#"),
                    stack.length == 0 ? null : stack[0]);
        }
    }

    private static final class Repeats {
        private final Instant since;
        private Instant loggedAt;
        private Instant seenAt;
        private int lines;
        private long unlogged;

        private Repeats(Instant now) {
            since = now;
            loggedAt = now;
            seenAt = now;
        }
    }

    private final InstantSource clock;
    private final Map<Failure, Repeats> known = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Failure, Repeats> eldest) {
            return size() > MAX_FAILURES;
        }
    };

    public RepeatedFailureLogFilter(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        if (pattern == null || !level.isGreaterOrEqual(Level.WARN) || !logger.isEnabledFor(level)) {
            return FilterReply.NEUTRAL;
        }
        // SLF4J also accepts an exception as the last argument.
        Object[] parameters = arguments == null ? new Object[0] : arguments;
        boolean isLastArgument =
                thrown == null && parameters.length > 0 && parameters[parameters.length - 1] instanceof Throwable;
        Throwable failure = isLastArgument ? (Throwable) parameters[parameters.length - 1] : thrown;
        if (failure == null) {
            return FilterReply.NEUTRAL;
        }
        if (INVALID_REQUESTS.contains(failure.getClass().getName())) {
            return FilterReply.DENY;
        }
        Instant now = clock.instant();
        String repeats = repeats(Failure.of(logger, pattern, failure), now);
        if (repeats == null) {
            if (!isOutage(failure)) {
                return FilterReply.NEUTRAL;
            }
            repeats = ": " + FailureMessage.of(failure);
        }
        if (!repeats.isEmpty()) {
            logger.log(
                    marker,
                    RepeatedFailureLogFilter.class.getName(),
                    Level.toLocationAwareLoggerInteger(level),
                    pattern + repeats,
                    isLastArgument ? Arrays.copyOf(parameters, parameters.length - 1) : parameters,
                    null);
        }
        return FilterReply.DENY;
    }

    private static boolean isOutage(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(cause -> switch (cause) {
                    case ServiceFailure refusal ->
                        refusal.is(RefusalReason.NO_PRIMARY)
                                || refusal.is(RefusalReason.CATALOGUE_AWAY)
                                || refusal.is(RefusalReason.WRONG_CATALOGUE);
                    case SQLTransientConnectionException _, ConnectException _, NoRouteToHostException _ -> true;
                    case SQLException sql ->
                        LOST_SESSION.matcher(String.valueOf(sql.getSQLState())).matches();
                    default -> false;
                });
    }

    /** Returns the message that replaces the stack trace, an empty string to log nothing, or null for a new failure. */
    private synchronized @Nullable String repeats(Failure failure, Instant now) {
        Repeats repeats = known.get(failure);
        if (repeats == null || !repeats.seenAt.plus(PAUSES.getLast()).isAfter(now)) {
            known.remove(failure);
            known.put(failure, new Repeats(now));
            return null;
        }
        repeats.seenAt = now;
        repeats.unlogged++;
        Duration pause = PAUSES.get(Math.min(repeats.lines, PAUSES.size() - 1));
        if (repeats.loggedAt.plus(pause).isAfter(now)) {
            return "";
        }
        String summary = " (" + failure.type().getSimpleName() + ", " + repeats.unlogged
                + " times since the last line; first logged at " + repeats.since.truncatedTo(ChronoUnit.SECONDS)
                + ")";
        repeats.loggedAt = now;
        repeats.lines++;
        repeats.unlogged = 0;
        return summary;
    }
}
