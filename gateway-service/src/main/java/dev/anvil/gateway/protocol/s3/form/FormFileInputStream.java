package dev.anvil.gateway.protocol.s3.form;

import dev.anvil.model.io.BulkFilterInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.io.InputStream;

/** The file of a form, limited to the length that its policy allows. */
final class FormFileInputStream extends BulkFilterInputStream {
    private final PostPolicyCondition.Length bounds;
    private long count;

    FormFileInputStream(InputStream file, PostPolicyCondition.Length bounds) {
        super(file);
        this.bounds = bounds;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = in.read(bytes, offset, length);
        if (read < 0 && count < bounds.min()) {
            throw new S3ErrorException(S3ErrorCode.ENTITY_TOO_SMALL)
                    .with("ProposedSize", Long.toString(count))
                    .with("MinSizeAllowed", Long.toString(bounds.min()));
        }
        count += Math.max(read, 0);
        if (count > bounds.max()) {
            throw new S3ErrorException(S3ErrorCode.ENTITY_TOO_LARGE)
                    .with("MaxSizeAllowed", Long.toString(bounds.max()));
        }
        return read;
    }
}
