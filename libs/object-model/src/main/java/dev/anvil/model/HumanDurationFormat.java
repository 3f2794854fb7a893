package dev.anvil.model;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Durations as people write them: {@code 90s}, {@code 1h30m}, {@code 2 days}, {@code a month}. */
public final class HumanDurationFormat {
    private static final List<String> NUMBERS =
            List.of("one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve");
    private static final Pattern PART =
            Pattern.compile("\\s*(?:([0-9]{1,9})\\s*|(an?|" + String.join("|", NUMBERS) + ")\\s+)([a-z]+)");
    private static final Duration MAX = Duration.ofDays(365_000);

    private enum Unit {
        YEAR(Duration.ofDays(365), "y"),
        MONTH(Duration.ofDays(30), "mo"),
        WEEK(Duration.ofDays(7), "w"),
        DAY(Duration.ofDays(1), "d"),
        HOUR(Duration.ofHours(1), "h"),
        MINUTE(Duration.ofMinutes(1), "m"),
        SECOND(Duration.ofSeconds(1), "s");

        private final Duration length;
        private final String symbol;

        Unit(Duration length, String symbol) {
            this.length = length;
            this.symbol = symbol;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Optional<Unit> named(String text) {
            return Arrays.stream(values())
                    .filter(unit -> text.equals(unit.symbol)
                            || text.equals(unit.word())
                            || text.equals(unit.word() + "s")
                            || (unit == MINUTE && text.equals("min")))
                    .findFirst();
        }
    }

    private HumanDurationFormat() {}

    /** A month has 30 days, and a year 365. Returns empty if the text is not a duration of at most 1,000 years. */
    public static Optional<Duration> parse(String text) {
        String parts = text.strip().toLowerCase(Locale.ROOT);
        Matcher part = PART.matcher(parts);
        Duration sum = Duration.ZERO;
        int position = 0;
        do {
            Optional<Unit> unit =
                    part.region(position, parts.length()).lookingAt() ? Unit.named(part.group(3)) : Optional.empty();
            if (unit.isEmpty()) {
                return Optional.empty();
            }
            long number = part.group(1) == null
                    ? Math.max(1, NUMBERS.indexOf(part.group(2)) + 1)
                    : Long.parseLong(part.group(1));
            sum = sum.plus(unit.get().length.multipliedBy(number));
            if (sum.compareTo(MAX) > 0) {
                return Optional.empty();
            }
            position = part.end();
        } while (position < parts.length());
        return Optional.of(sum);
    }

    /** Uses the largest of days, hours, minutes and seconds that needs no fraction: {@code 36 hours}. */
    public static String format(Duration duration) {
        long seconds = duration.toSeconds();
        Unit unit = Stream.of(Unit.DAY, Unit.HOUR, Unit.MINUTE)
                .filter(each -> seconds > 0 && seconds % each.length.toSeconds() == 0)
                .findFirst()
                .orElse(Unit.SECOND);
        long number = seconds / unit.length.toSeconds();
        return number + " " + unit.word() + (number == 1 ? "" : "s");
    }
}
