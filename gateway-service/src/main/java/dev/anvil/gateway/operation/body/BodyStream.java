package dev.anvil.gateway.operation.body;

import dev.anvil.model.io.BulkInputStream;

/**
 * The decoded bytes of a body. Throws an S3ErrorException after a chunk with a wrong signature, or at the end if a
 * digest does not match.
 */
public abstract class BodyStream extends BulkInputStream {
    /**
     * Returns the digests. Reads the body to its end if necessary, where all declared values are checked. Nothing may
     * be committed before this method has returned.
     */
    public abstract BodyDigests digests();

    public UploadPace pace() {
        return UploadPace.NONE;
    }
}
