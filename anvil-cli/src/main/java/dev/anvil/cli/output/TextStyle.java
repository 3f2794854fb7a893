package dev.anvil.cli.output;

import dev.anvil.model.HumanReadableText;
import java.util.Locale;

/** The colours of text in terminals. */
public enum TextStyle {
    PLAIN("0"),
    HEADING("1"),
    FAINT("2"),
    FOLDER("1;34"),
    GOOD("32"),
    WARNING("33"),
    BAD("1;31");

    private final String code;

    TextStyle(String code) {
        this.code = code;
    }

    /** A cell of a table with a style. */
    public record Cell(TextStyle style, String text) {}

    public Cell cell(Object text) {
        return new Cell(this, String.valueOf(text));
    }

    /** Returns the style for the state of a service, a node, a drive or a task. */
    static TextStyle ofState(String state) {
        return switch (state.toLowerCase(Locale.ROOT)) {
            case "up", "active", "ready" -> GOOD;
            case "suspect", "draining", "read-only", "starting", "reduced", "uncertain" -> WARNING;
            case "down", "failed", "lost", "dead-letter" -> BAD;
            default -> PLAIN;
        };
    }

    /** Returns the text with this style if the stream has colours. */
    public String on(StandardStream stream, String text) {
        return apply(stream.hasColours(), text);
    }

    /** Escapes control characters. If the stream has colours, the sequences of the styles are kept. */
    static String escapedLines(String text, boolean colours) {
        return HumanReadableText.escapedLines(text, index -> colours && beginsAt(text, index));
    }

    /** Returns whether the escape sequence of a style begins at this index. */
    private static boolean beginsAt(String text, int index) {
        for (TextStyle style : values()) {
            if (text.startsWith("\u001b[" + style.code + "m", index)) {
                return true;
            }
        }
        return false;
    }

    String apply(boolean colours, String text) {
        return colours && this != PLAIN && !text.isEmpty() ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
}
