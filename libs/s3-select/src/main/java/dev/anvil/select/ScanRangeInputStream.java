package dev.anvil.select;

import dev.anvil.model.io.BulkFilterInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.io.InputStream;

/** Returns the records that begin at or before a position. The last one may end after it. */
final class ScanRangeInputStream extends BulkFilterInputStream {
    /** The longest record in UTF-8. Without this limit, a range could begin with a search through the whole object. */
    private static final int MAX_SKIPPED_BYTES = 3 * RowReader.MAX_RECORD_LENGTH;

    private final byte[] delimiter;
    private final long last;
    private long position;
    private boolean skipFirst;
    private int previous = -1;

    /**
     * @param position the position in the object where {@code in} begins
     * @param last the last position at which a record may begin
     * @param skipFirst whether {@code in} begins within a record, whose rest is skipped
     */
    ScanRangeInputStream(InputStream in, byte[] delimiter, long position, long last, boolean skipFirst) {
        super(in);
        this.delimiter = delimiter;
        this.position = position;
        this.last = last;
        this.skipFirst = skipFirst;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (skipFirst) {
            skipFirst = false;
            int skipped = 0;
            int next = in.read();
            while (next >= 0 && !endsRecord(next)) {
                if (++skipped > MAX_SKIPPED_BYTES) {
                    throw new S3ErrorException(S3ErrorCode.OVER_MAX_RECORD_SIZE);
                }
                next = in.read();
            }
        }
        if (position > last && previous < 0) {
            return -1;
        }
        int count = in.read(bytes, offset, length);
        for (int i = 0; i < count; i++) {
            if (endsRecord(bytes[offset + i] & 0xff) && position > last) {
                return i + 1;
            }
        }
        return count;
    }

    private boolean endsRecord(int next) {
        position++;
        boolean ends = next == delimiter[delimiter.length - 1] && (delimiter.length == 1 || previous == delimiter[0]);
        // Negative at the beginning of a record.
        previous = ends ? -1 : next;
        return ends;
    }
}
