package dev.anvil.s3.http;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Decodes percent-encoded UTF-8 strictly and once. Invalid input results in InvalidURI. */
public final class PercentDecoder {
    private PercentDecoder() {}

    /** Decodes a path or a part of it. A plus sign is left unchanged. */
    public static String path(String raw) {
        return decode(raw, false);
    }

    /** Decodes the name or value of a query parameter. A plus sign becomes a space. */
    static String query(String raw) {
        return decode(raw, true);
    }

    static List<QueryParameters.Parameter> parameters(String rawQuery) {
        List<QueryParameters.Parameter> parameters = new ArrayList<>();
        for (String pair : rawQuery.split("&", -1)) {
            if (!pair.isEmpty()) {
                int equals = pair.indexOf('=');
                parameters.add(
                        equals < 0
                                ? new QueryParameters.Parameter(query(pair), "")
                                : new QueryParameters.Parameter(
                                        query(pair.substring(0, equals)), query(pair.substring(equals + 1))));
            }
        }
        return parameters;
    }

    private static String decode(String raw, boolean plusIsSpace) {
        if (raw.indexOf('%') < 0 && !(plusIsSpace && raw.indexOf('+') >= 0)) {
            return raw;
        }
        ByteBuffer bytes = ByteBuffer.allocate(raw.length() * 3);
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c == '%') {
                if (i + 2 >= raw.length()) {
                    throw new S3ErrorException(S3ErrorCode.INVALID_URI);
                }
                bytes.put((byte) (hexDigit(raw.charAt(i + 1)) << 4 | hexDigit(raw.charAt(i + 2))));
                i += 2;
            } else if (c == '+' && plusIsSpace) {
                bytes.put((byte) ' ');
            } else if (c < 0x80) {
                bytes.put((byte) c);
            } else {
                bytes.put(String.valueOf(c).getBytes(StandardCharsets.UTF_8));
            }
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString();
        } catch (CharacterCodingException _) {
            throw new S3ErrorException(S3ErrorCode.INVALID_URI);
        }
    }

    private static int hexDigit(char c) {
        int digit = Character.digit(c, 16);
        if (digit < 0 || c > 'f') {
            throw new S3ErrorException(S3ErrorCode.INVALID_URI);
        }
        return digit;
    }
}
