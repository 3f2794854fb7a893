package dev.anvil.client;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a limit: {@code 500}, {@code 10GiB}, {@code 2TB}, or {@code none}. */
public final class SizeLimitParser {
    private static final Pattern FORMAT = Pattern.compile("([0-9]{1,15})\\s*(?:([KMGTP])(I?)B?|B)?");
    private static final String UNITS = "KMGTP";

    private SizeLimitParser() {}

    public static OptionalLong parse(String text) {
        String limit = text.strip().toUpperCase(Locale.ROOT);
        if (limit.equals("NONE")) {
            return OptionalLong.empty();
        }
        Matcher matcher = FORMAT.matcher(limit);
        if (!matcher.matches()) {
            throw invalid(text);
        }
        long number = Long.parseLong(matcher.group(1));
        String unit = matcher.group(2);
        if (unit == null) {
            return OptionalLong.of(number);
        }
        try {
            long base = "I".equals(matcher.group(3)) ? 1_024 : 1_000;
            for (int i = 0; i <= UNITS.indexOf(unit); i++) {
                number = Math.multiplyExact(number, base);
            }
            return OptionalLong.of(number);
        } catch (ArithmeticException _) {
            throw invalid(text);
        }
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException(
                "'" + text + "' is not a valid limit: write for example 500, 10GiB or none");
    }
}
