package dev.anvil.cli.local;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Selects lines of the log, in their order. The lines of a stack trace belong to the entry before them. */
final class LogFilter implements Predicate<String> {
    private static final Pattern ENTRY = Pattern.compile("(?<time>\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[+-]\\d\\d:\\d\\d))"
            + " (?<level>\\w+) +\\[.*?] \\[(?<request>.*?)] (?<logger>\\S+): ");
    /** The end of a line of the access log up to its status: operation, status, code, bytes and duration. */
    private static final Pattern FAILED_REQUEST = Pattern.compile(" [45]\\d\\d \\S+ \\d+ \\d+ \\d+ us(?: \\(|$)");

    private final boolean errors;
    private final @Nullable Instant since;
    private final @Nullable String request;
    private boolean selected;

    /** @param errors whether only warnings, errors and requests with a status from 400 are selected */
    LogFilter(boolean errors, @Nullable Instant since, @Nullable String request) {
        this.errors = errors;
        this.since = since;
        this.request = request;
    }

    @Override
    public boolean test(String line) {
        Matcher entry = ENTRY.matcher(line);
        if (entry.lookingAt()) {
            selected = (request == null || entry.group("request").equalsIgnoreCase(request) || line.contains(request))
                    && (!errors || isError(entry, line))
                    && (since == null
                            || !OffsetDateTime.parse(entry.group("time"))
                                    .toInstant()
                                    .isBefore(since));
        }
        return selected;
    }

    private static boolean isError(Matcher entry, String line) {
        return entry.group("level").equals("WARN")
                || entry.group("level").equals("ERROR")
                || (entry.group("logger").endsWith(".access")
                        && FAILED_REQUEST.matcher(line).find());
    }
}
