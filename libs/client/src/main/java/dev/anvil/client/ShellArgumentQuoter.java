package dev.anvil.client;

import java.util.regex.Pattern;

/** Quotes the arguments of suggested commands, so that they can be copied into a shell. */
public final class ShellArgumentQuoter {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    private ShellArgumentQuoter() {}

    public static String of(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
