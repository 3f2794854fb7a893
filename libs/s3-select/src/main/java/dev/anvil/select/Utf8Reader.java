package dev.anvil.select;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Decodes the text of an object, without its byte order mark. Malformed text is refused instead of being replaced. */
final class Utf8Reader extends FilterReader {
    private static final char BYTE_ORDER_MARK = '\ufeff';

    private boolean started;

    Utf8Reader(InputStream in) {
        super(new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder()));
    }

    @Override
    public int read() throws IOException {
        char[] one = new char[1];
        return read(one, 0, 1) < 0 ? -1 : one[0];
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        try {
            if (!started) {
                started = true;
                int first = in.read();
                if (first != BYTE_ORDER_MARK) {
                    buffer[offset] = (char) first;
                    return first < 0 ? -1 : 1;
                }
            }
            return in.read(buffer, offset, length);
        } catch (CharacterCodingException _) {
            throw new S3ErrorException(S3ErrorCode.INVALID_TEXT_ENCODING);
        }
    }
}
