package dev.anvil.cli.argument;

import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a moment in the past: {@code 2h ago}, {@code yesterday 18:00}, {@code 2026-12-24 18:00}, or the name of a
 * snapshot. Times without an offset are in the local time zone. A single word is always the name of a snapshot.
 */
public final class PointInTimeConverter implements ITypeConverter<PointInTime> {
    /** For the help of options. */
    public static final String FORMS =
            "'2h ago', 'yesterday 18:00', '2026-12-24 18:00' (local time), or the name of a snapshot";

    private static final String TIME = "([0-9]{1,2}:[0-9]{2}(?::[0-9]{2}(?:\\.[0-9]{1,9})?)?)";
    private static final Pattern DAY_AND_TIME = Pattern.compile("(?:([a-z]+) (?:at )?)?" + TIME);
    private static final Pattern DATE_AND_TIME =
            Pattern.compile("([0-9]{4}-[0-9]{2}-[0-9]{2})(?:[ t]" + TIME + " ?(z|utc|[+-][0-9]{2}:[0-9]{2})?)?");
    private static final Pattern SNAPSHOT = Pattern.compile("[a-z]\\S*");

    /** The clock of the server may be ahead, and its times are accepted as they were printed. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    private final Clock clock;

    public PointInTimeConverter() {
        this(Clock.system(ZoneId.systemDefault()));
    }

    PointInTimeConverter(Clock clock) {
        this.clock = clock;
    }

    @Override
    public PointInTime convert(String argument) {
        String text = argument.strip().toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
        PointInTime point;
        try {
            point = SNAPSHOT.matcher(text).matches()
                    ? new PointInTime.SnapshotName(text)
                    : ago(text)
                            .or(() -> dayAndTime(text))
                            .or(() -> dateAndTime(text))
                            .<PointInTime>map(PointInTime.Time::new)
                            .orElseGet(() -> PointInTime.parse(text));
        } catch (DateTimeException | IllegalArgumentException _) {
            throw new TypeConversionException("'" + argument + "' is not a point in time: write for example " + FORMS);
        }
        // The exact time in a printed command may be far ahead after a wrong clock.
        if (point instanceof PointInTime.Time(Instant time)
                && !text.equals(point.toString())
                && !text.contains(".")
                && time.isAfter(clock.instant().plus(CLOCK_TOLERANCE))) {
            throw new TypeConversionException("'" + argument + "' is in the future: it is "
                    + HumanReadableText.exactTime(clock.instant().truncatedTo(ChronoUnit.SECONDS), clock.getZone())
                    + " in the time zone "
                    + clock.getZone());
        }
        return point;
    }

    private Optional<Instant> ago(String text) {
        return HumanDurationFormat.parse(text.replaceFirst(" ago$", "")).map(clock.instant()::minus);
    }

    /** Without a day, or with a day of the week, the result is the last such time. */
    private Optional<Instant> dayAndTime(String text) {
        Matcher parts = DAY_AND_TIME.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        LocalTime time = timeOfDay(parts.group(2));
        LocalDateTime now = LocalDateTime.now(clock);
        LocalDate today = now.toLocalDate();
        LocalDate lastDay = time.isAfter(now.toLocalTime()) ? today.minusDays(1) : today;
        LocalDate day = switch (parts.group(1)) {
            case null -> lastDay;
            case "today" -> today;
            case "yesterday" -> today.minusDays(1);
            case String name ->
                lastDay.with(TemporalAdjusters.previousOrSame(DayOfWeek.valueOf(name.toUpperCase(Locale.ROOT))));
        };
        return Optional.of(ZonedDateTime.of(day, time, clock.getZone()).toInstant());
    }

    private Optional<Instant> dateAndTime(String text) {
        Matcher parts = DATE_AND_TIME.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        LocalTime time = parts.group(2) == null ? LocalTime.MIDNIGHT : timeOfDay(parts.group(2));
        ZoneId zone = parts.group(3) == null
                ? clock.getZone()
                : ZoneId.of(parts.group(3).toUpperCase(Locale.ROOT));
        return Optional.of(
                ZonedDateTime.of(LocalDate.parse(parts.group(1)), time, zone).toInstant());
    }

    private static LocalTime timeOfDay(String text) {
        return LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text);
    }
}
