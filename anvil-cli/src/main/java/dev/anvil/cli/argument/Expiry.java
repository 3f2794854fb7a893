package dev.anvil.cli.argument;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** An expiry: {@code 2027-01-31}, {@code 2027-01-31T12:00:00Z}, a local time, a duration, or {@code never}. */
public record Expiry(Optional<Instant> at) {
    /** Returns the time as messages contain it, in which 0 means never. */
    public long millis() {
        return at.map(Instant::toEpochMilli).orElse(0L);
    }

    /** Parses an expiry from the command line. */
    public static final class Converter implements ITypeConverter<Expiry> {
        @Override
        public Expiry convert(String text) {
            return new Expiry(parse(text));
        }
    }

    private static Optional<Instant> parse(String text) {
        if (text.equalsIgnoreCase("never")) {
            return Optional.empty();
        }
        try {
            if (text.contains(" ")) {
                return Optional.of(LocalDateTime.parse(text.replace(' ', 'T'))
                        .atZone(ZoneId.systemDefault())
                        .toInstant());
            }
            return Optional.of(
                    text.contains("T")
                            ? Instant.parse(text)
                            : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant());
        } catch (DateTimeParseException _) {
            return Optional.of(fromNow(text));
        }
    }

    private static Instant fromNow(String text) {
        try {
            return Instant.now().plus(new DurationConverter().convert(text));
        } catch (TypeConversionException _) {
            throw new TypeConversionException("'" + text
                    + "' is not a point in time: write for example 2027-01-31, 2027-01-31T12:00:00Z, 30d or never");
        }
    }
}
