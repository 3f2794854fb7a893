package dev.anvil.model;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.function.IntPredicate;

/** Formats values for people. */
public final class HumanReadableText {
    private HumanReadableText() {}

    /** Other clients choose keys and names. Control characters in them could hide lines or control the terminal. */
    public static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            ControlCharacters.appendEscaped(text.charAt(i), escaped);
        }
        return escaped.toString();
    }

    /** Like {@link #escaped}, but keeps line feeds and tabs. */
    public static String escapedLines(String text) {
        return escapedLines(text, _ -> false);
    }

    /** @param keepsEscapeAt whether the escape sequence that begins at this index is kept as well */
    public static String escapedLines(String text, IntPredicate keepsEscapeAt) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' || c == '\t' || (c == '\u001b' && keepsEscapeAt.test(i))) {
                escaped.append(c);
            } else {
                ControlCharacters.appendEscaped(c, escaped);
            }
        }
        return escaped.toString();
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

    public static String ago(Instant time, Instant now) {
        return about(Duration.between(time, now)) + " ago";
    }

    /** Formats a time in the local time zone, in a form that options accept: {@code 2026-12-24 18:00:05}. */
    public static String localTime(Instant time) {
        return exactTime(time.truncatedTo(ChronoUnit.SECONDS), ZoneId.systemDefault());
    }

    /** The same for texts of a server, which does not know the time zone of its reader. */
    public static String utcTime(Instant time) {
        return exactTime(time.truncatedTo(ChronoUnit.SECONDS), ZoneOffset.UTC) + " UTC";
    }

    /** Includes the fraction of the second, and the offset during the hour that occurs twice in autumn. */
    public static String exactTime(Instant time, ZoneId zone) {
        ZonedDateTime local = time.atZone(zone);
        boolean ambiguous =
                zone.getRules().getValidOffsets(local.toLocalDateTime()).size() > 1;
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local).replace('T', ' ')
                + (ambiguous ? " " + local.getOffset() : "");
    }
}
