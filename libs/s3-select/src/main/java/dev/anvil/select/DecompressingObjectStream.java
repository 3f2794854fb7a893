package dev.anvil.select;

import dev.anvil.model.io.BulkFilterInputStream;
import dev.anvil.model.io.BulkInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Decompresses the content of an object, and reports its progress. */
final class DecompressingObjectStream extends BulkInputStream {
    private final Source source;
    private final Compression compression;
    private final SelectEventStreamWriter events;
    private final QueryDeadline deadline;
    private @Nullable InputStream decompressed;

    DecompressingObjectStream(
            InputStream content, Compression compression, SelectEventStreamWriter events, QueryDeadline deadline) {
        this.source = new Source(content, deadline);
        this.compression = compression;
        this.events = events;
        this.deadline = deadline;
    }

    /** Distinguishes failures of the storage from invalid compressed data. */
    private static final class Source extends BulkFilterInputStream {
        private final QueryDeadline deadline;
        private long bytes;
        private boolean failed;

        Source(InputStream content, QueryDeadline deadline) {
            super(content);
            this.deadline = deadline;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            // Also here, because much compressed data may contain nothing.
            deadline.check();
            try {
                int count = in.read(buffer, offset, length);
                bytes += Math.max(count, 0);
                return count;
            } catch (IOException e) {
                failed = true;
                throw e;
            }
        }
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        deadline.check();
        int count = decompress(buffer, offset, length);
        events.onRead(source.bytes, Math.max(count, 0));
        return count;
    }

    private int decompress(byte[] buffer, int offset, int length) throws IOException {
        try {
            if (decompressed == null) {
                decompressed = compression.open(source);
            }
            return decompressed.read(buffer, offset, length);
        } catch (IOException e) {
            if (source.failed) {
                throw e;
            }
            throw new S3ErrorException(S3ErrorCode.TRUNCATED_INPUT);
        }
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
