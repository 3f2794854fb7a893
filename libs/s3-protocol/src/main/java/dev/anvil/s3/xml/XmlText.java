package dev.anvil.s3.xml;

/**
 * Escapes text for XML. Some characters that keys may contain cannot be represented in XML 1.0; like AWS, we write them
 * as character references, and clients that cannot parse these use {@code encoding-type=url}.
 */
public final class XmlText {
    public static final String QUOTE = "&quot;";

    private XmlText() {}

    public static String escape(String text) {
        StringBuilder out = new StringBuilder();
        escape(text, out);
        return out.toString();
    }

    static void escape(String text, StringBuilder out) {
        int plain = 0;
        while (plain < text.length() && isPlain(text.charAt(plain))) {
            plain++;
        }
        if (plain == text.length()) {
            // Several times faster than appending each character.
            out.append(text);
            return;
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append(QUOTE);
                case '\n', '\t' -> out.append(c);
                default -> {
                    if (Character.isSurrogate(c)) {
                        i += surrogate(text, i, out);
                    } else if (c < ' ' || c == 0x7f || c == 0x85 || c == 0x2028 || c >= 0xfffe) {
                        out.append("&#x").append(Integer.toHexString(c)).append(';');
                    } else {
                        out.append(c);
                    }
                }
            }
        }
    }

    private static boolean isPlain(char c) {
        return c >= ' ' && c < 0x7f && c != '&' && c != '<' && c != '>' && c != '"';
    }

    /** Returns the number of characters consumed after the first. An unpaired surrogate has no encoding in UTF-8. */
    private static int surrogate(String text, int at, StringBuilder out) {
        int codePoint = text.codePointAt(at);
        if (Character.isSupplementaryCodePoint(codePoint)) {
            out.appendCodePoint(codePoint);
            return 1;
        }
        out.append('\ufffd');
        return 0;
    }
}
