package dev.anvil.signature;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * A timestamp of a signature.
 *
 * @param text in the format {@code yyyyMMdd'T'HHmmss'Z'}
 */
record AmzDate(Instant instant, String text) {
    private static final DateTimeFormatter ISO_BASIC =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Reads the fields at their positions, without a formatter, because every signed request has a timestamp. */
    static Optional<AmzDate> parse(String text) {
        if (text.length() != 16 || text.charAt(8) != 'T' || text.charAt(15) != 'Z') {
            return Optional.empty();
        }
        try {
            LocalDateTime time = LocalDateTime.of(
                    number(text, 0, 4),
                    number(text, 4, 6),
                    number(text, 6, 8),
                    number(text, 9, 11),
                    number(text, 11, 13),
                    number(text, 13, 15));
            return Optional.of(new AmzDate(time.toInstant(ZoneOffset.UTC), text));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static int number(String text, int from, int to) {
        int value = 0;
        for (int index = from; index < to; index++) {
            int digit = text.charAt(index) - '0';
            if (digit < 0 || digit > 9) {
                throw new DateTimeException("'" + text.charAt(index) + "' is not a digit");
            }
            value = value * 10 + digit;
        }
        return value;
    }

    /** Parses a {@code Date} header, which some clients sign instead. */
    static Optional<AmzDate> parseHttp(String text) {
        try {
            Instant instant = Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text));
            return Optional.of(new AmzDate(instant, ISO_BASIC.format(instant)));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    String day() {
        return text.substring(0, 8);
    }

    @Override
    public String toString() {
        return text;
    }
}
