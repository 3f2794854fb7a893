package dev.anvil.select;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Results that were not sent yet. Limits the length of each record, as AWS does. */
final class ResultBuffer extends ByteArrayOutputStream {
    private int recordStart;

    void startRecord() {
        recordStart = size();
    }

    void write(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        write(bytes, 0, bytes.length);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        if (size() - recordStart + length > RowReader.MAX_RECORD_LENGTH) {
            throw new S3ErrorException(S3ErrorCode.OVER_MAX_RECORD_SIZE);
        }
        super.write(bytes, offset, length);
    }
}
