package dev.anvil.gateway.protocol.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Converts header values, which Tomcat decodes as Latin-1, to UTF-8, which S3 clients use. */
final class HeaderEncoding {
    private HeaderEncoding() {}

    static String fromWire(String latin1) {
        if (isAscii(latin1)) {
            return latin1;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(latin1.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException _) {
            return latin1;
        }
    }

    static String toWire(String text) {
        return isAscii(text) ? text : new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static boolean isAscii(String text) {
        // Faster than a loop over the characters.
        return text.getBytes(StandardCharsets.UTF_8).length == text.length();
    }
}
