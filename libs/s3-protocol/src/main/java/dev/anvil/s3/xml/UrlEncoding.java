package dev.anvil.s3.xml;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Percent-encoding as in S3's listings ({@code encoding-type=url}) and signatures. Everything except for letters,
 * digits and {@code -._~} is encoded; slashes are kept in listings and in the paths of signatures.
 */
public final class UrlEncoding {
    private static final HexFormat UPPER = HexFormat.of().withUpperCase();

    private UrlEncoding() {}

    public static String encodePath(String text) {
        return encode(text, true);
    }

    public static String encode(String text) {
        return encode(text, false);
    }

    private static String encode(String text, boolean keepSlashes) {
        int plain = 0;
        while (plain < text.length() && isKept(text.charAt(plain), keepSlashes)) {
            plain++;
        }
        if (plain == text.length()) {
            return text;
        }
        StringBuilder encoded = new StringBuilder(text.length() + 16);
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xff);
            if (isKept(c, keepSlashes)) {
                encoded.append(c);
            } else {
                encoded.append('%').append(UPPER.toHexDigits(b));
            }
        }
        return encoded.toString();
    }

    private static boolean isKept(char c, boolean keepSlashes) {
        return c >= 'a' && c <= 'z'
                || c >= 'A' && c <= 'Z'
                || c >= '0' && c <= '9'
                || c == '-'
                || c == '.'
                || c == '_'
                || c == '~'
                || c == '/' && keepSlashes;
    }
}
