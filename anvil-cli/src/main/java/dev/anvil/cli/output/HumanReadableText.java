package dev.anvil.cli.output;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats values for people. */
public final class HumanReadableText {
    private HumanReadableText() {}

    /** Other clients choose keys and names. Control characters in them could hide lines or control the terminal. */
    public static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            appendEscaped(text.charAt(i), escaped);
        }
        return escaped.toString();
    }

    /** Like {@link #escaped}, but keeps line feeds and tabs. */
    public static String escapedLines(String text) {
        return escapedLines(text, false);
    }

    /** @param colours whether the sequences of {@link TextStyle} are kept as well */
    static String escapedLines(String text, boolean colours) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' || c == '\t' || (colours && c == '\u001b' && TextStyle.beginsAt(text, i))) {
                escaped.append(c);
            } else {
                appendEscaped(c, escaped);
            }
        }
        return escaped.toString();
    }

    private static void appendEscaped(char c, StringBuilder text) {
        if (Character.isISOControl(c)) {
            text.append(String.format("\\x%02x", (int) c));
        } else if (endsOrReordersLine(c)) {
            text.append(String.format("\\u%04x", (int) c));
        } else {
            text.append(c);
        }
    }

    /** The line and paragraph separators of Unicode, and its embeddings, overrides and isolates. */
    private static boolean endsOrReordersLine(char c) {
        return (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }

    public static String count(long number, String noun) {
        StringBuilder digits = new StringBuilder(Long.toString(number));
        for (int at = digits.length() - 3; at > 0; at -= 3) {
            digits.insert(at, ',');
        }
        return digits + " " + noun + (number == 1 ? "" : "s");
    }

    /** Rounds down to one unit: {@code 90 s}, {@code 22 min}, {@code 5 h}, {@code 3 days}. */
    public static String about(Duration duration) {
        if (duration.toDays() >= 2) {
            return duration.toDays() + " days";
        }
        if (duration.toHours() >= 2) {
            return duration.toHours() + " h";
        }
        return duration.toMinutes() >= 2 ? duration.toMinutes() + " min" : Math.max(0, duration.toSeconds()) + " s";
    }

    public static String ago(Instant time) {
        return about(Duration.between(time, Instant.now())) + " ago";
    }

    /** Formats a time in the local time zone, in a form that options accept: {@code 2026-12-24 18:00:05}. */
    public static String localTime(Instant time) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT)
                .format(time.atZone(ZoneId.systemDefault()));
    }
}
