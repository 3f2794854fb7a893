package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A time with the precision in which it was written: {@code 2010T}, {@code 2010-05T}, {@code 2010-05-01},
 * {@code 2010-05-01T10:30Z} or {@code 2010-05-01T10:30:15.5+01:00}.
 *
 * @param precision the smallest unit that is written
 */
record Timestamp(OffsetDateTime time, ChronoUnit precision) implements Value {
    private static final int MAX_CHARS = 40;
    private static final int MAX_PATTERN_CHARS = 100;

    private static final DateTimeFormatter YEAR = DateTimeFormatter.ofPattern("uuuu'T'", Locale.ROOT);
    private static final DateTimeFormatter MONTH = DateTimeFormatter.ofPattern("uuuu-MM'T'", Locale.ROOT);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("uuuu-MM-dd", Locale.ROOT);
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mmXXX", Locale.ROOT);
    private static final DateTimeFormatter SECOND = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendPattern("XXX")
            .toFormatter(Locale.ROOT);
    private static final DateTimeFormatter ANY = new DateTimeFormatterBuilder()
            .appendPattern("uuuu[-MM[-dd]]['T'][HH:mm[:ss]")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendPattern("][XXX]")
            .toFormatter(Locale.ROOT);

    static Timestamp of(OffsetDateTime time) {
        return new Timestamp(time, ChronoUnit.SECONDS);
    }

    /** Returns the time, or null if the text is none. */
    static @Nullable Timestamp parse(String text) {
        if (text.length() > MAX_CHARS) {
            return null;
        }
        try {
            TemporalAccessor parsed = ANY.parse(text);
            LocalDate date = LocalDate.of(
                    parsed.get(ChronoField.YEAR),
                    valueOf(parsed, ChronoField.MONTH_OF_YEAR),
                    valueOf(parsed, ChronoField.DAY_OF_MONTH));
            ZoneOffset offset = parsed.isSupported(ChronoField.OFFSET_SECONDS)
                    ? ZoneOffset.ofTotalSeconds(parsed.get(ChronoField.OFFSET_SECONDS))
                    : ZoneOffset.UTC;
            LocalTime time = parsed.isSupported(ChronoField.HOUR_OF_DAY) ? LocalTime.from(parsed) : LocalTime.MIDNIGHT;
            return new Timestamp(OffsetDateTime.of(date, time, offset), precisionOf(text, parsed));
        } catch (DateTimeException _) {
            return null;
        }
    }

    private static ChronoUnit precisionOf(String text, TemporalAccessor parsed) {
        if (parsed.isSupported(ChronoField.HOUR_OF_DAY)) {
            int afterMinutes = text.indexOf('T') + 1 + "HH:mm".length();
            return text.startsWith(":", afterMinutes) ? ChronoUnit.SECONDS : ChronoUnit.MINUTES;
        }
        if (parsed.isSupported(ChronoField.DAY_OF_MONTH)) {
            return ChronoUnit.DAYS;
        }
        return parsed.isSupported(ChronoField.MONTH_OF_YEAR) ? ChronoUnit.MONTHS : ChronoUnit.YEARS;
    }

    private static int valueOf(TemporalAccessor parsed, ChronoField field) {
        return parsed.isSupported(field) ? parsed.get(field) : 1;
    }

    /** Returns a time with the precision of the unit, if it is finer. */
    Timestamp plus(long amount, ChronoUnit unit) {
        try {
            return new Timestamp(time.plus(amount, unit), unit.compareTo(precision) < 0 ? unit : precision);
        } catch (DateTimeException | ArithmeticException e) {
            throw new S3ErrorException(S3ErrorCode.INTEGER_OVERFLOW, "The result of DATE_ADD is out of range.", e);
        }
    }

    /** Formats the time with a pattern, whose letters have the same meaning as in Java. */
    String format(String pattern) {
        if (pattern.length() > MAX_PATTERN_CHARS) {
            throw invalidPattern(pattern.substring(0, MAX_PATTERN_CHARS));
        }
        boolean quoted = false;
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            quoted ^= c == '\'';
            if (!quoted && Character.isLetter(c) && "yMdahHmsSnXx".indexOf(c) < 0) {
                throw invalidPattern(pattern);
            }
        }
        try {
            return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time);
        } catch (IllegalArgumentException | DateTimeException _) {
            throw invalidPattern(pattern);
        }
    }

    private static S3ErrorException invalidPattern(String pattern) {
        return new S3ErrorException(
                S3ErrorCode.EVALUATOR_INVALID_TIMESTAMP_FORMAT_PATTERN,
                "The time stamp format pattern is invalid: " + pattern);
    }

    @Override
    public String toString() {
        DateTimeFormatter format = switch (precision) {
            case YEARS -> YEAR;
            case MONTHS -> MONTH;
            case DAYS -> DAY;
            case HOURS, MINUTES -> MINUTE;
            default -> SECOND;
        };
        return format.format(time);
    }
}
