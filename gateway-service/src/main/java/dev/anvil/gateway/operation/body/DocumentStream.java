package dev.anvil.gateway.operation.body;

import dev.anvil.model.io.BulkFilterInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A document in a request body, with a maximum length. If reading fails, the failure is thrown again at the end,
 * because a parser may have mistaken it for an error in the document.
 */
final class DocumentStream extends BulkFilterInputStream {
    private final int limit;
    private long count;
    private @Nullable IOException ioFailure;
    private @Nullable S3ErrorException s3Failure;

    DocumentStream(InputStream body, int limit) {
        super(body);
        this.limit = limit;
    }

    static S3ErrorException tooLong(int limit) {
        return new S3ErrorException(S3ErrorCode.MAX_MESSAGE_LENGTH_EXCEEDED)
                .with("MaxMessageLengthBytes", String.valueOf(limit));
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            int read = in.read(bytes, offset, length);
            count += Math.max(read, 0);
            if (count > limit) {
                throw tooLong(limit);
            }
            return read;
        } catch (IOException e) {
            ioFailure = e;
            throw e;
        } catch (S3ErrorException e) {
            s3Failure = e;
            throw e;
        }
    }

    /** Reads the rest, because the digests of a body are verified at its end. */
    void skipToEnd() throws IOException {
        if (ioFailure != null) {
            throw ioFailure;
        }
        if (s3Failure != null) {
            throw s3Failure;
        }
        transferTo(OutputStream.nullOutputStream());
    }
}
