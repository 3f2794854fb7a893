package dev.anvil.client;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Quotes the arguments of suggested commands, so that they can be copied into a shell. Quotes do not protect against
 * control characters, which a terminal treats as keystrokes when they are pasted, so these are written as
 * {@code $'\x1b'}.
 */
public final class ShellArgumentQuoter {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    /** In fish, a backslash between single quotes can escape the closing one. */
    private static final Pattern OUTSIDE_OF_QUOTES = Pattern.compile("['\\\\\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069]");

    private ShellArgumentQuoter() {}

    public static String of(String text) {
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        return "'"
                + OUTSIDE_OF_QUOTES
                        .matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement("'" + escaped(found.group()) + "'"))
                + "'";
    }

    private static String escaped(String character) {
        return character.equals("'") || character.equals("\\")
                ? "\\" + character
                : "$'" + HexFormat.of().withPrefix("\\x").formatHex(character.getBytes(StandardCharsets.UTF_8)) + "'";
    }
}
