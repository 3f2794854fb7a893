package dev.anvil.model;

/** Makes characters visible that could hide lines or control a terminal. Keys and names can contain them. */
public final class ControlCharacters {
    private ControlCharacters() {}

    public static void appendEscaped(char c, StringBuilder text) {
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
}
