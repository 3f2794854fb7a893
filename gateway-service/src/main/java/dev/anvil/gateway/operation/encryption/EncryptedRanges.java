package dev.anvil.gateway.operation.encryption;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;

/** Converts between positions in plain and encrypted data. */
public final class EncryptedRanges {
    static final int PLAIN_BYTES = 64 * 1024;
    static final int TAG_BYTES = 16;
    static final int ENCRYPTED_BYTES = PLAIN_BYTES + TAG_BYTES;

    private EncryptedRanges() {}

    public static long encryptedLength(long plain) {
        return plain + chunkCount(plain) * TAG_BYTES;
    }

    public static long plainLength(long encrypted) {
        long chunks = Math.ceilDiv(encrypted, ENCRYPTED_BYTES);
        long plain = encrypted - chunks * TAG_BYTES;
        if (encrypted < 0 || plain < 0 || encryptedLength(plain) != encrypted) {
            throw new IllegalArgumentException(encrypted + " bytes is not a valid length of encrypted content");
        }
        return plain;
    }

    /** Returns the number of the object's bytes that a blob contains. */
    public static long contentLength(BlobLayout blob, boolean encrypted) {
        return encrypted ? plainLength(blob.length()) : blob.length();
    }

    static long chunkCount(long plain) {
        return Math.ceilDiv(plain, PLAIN_BYTES);
    }

    static long firstChunk(ByteRange plain) {
        return plain.offset() / PLAIN_BYTES;
    }

    /**
     * Returns the range of the chunks that contain the plain bytes; {@code length} is the size of the encrypted data.
     */
    static ByteRange encryptedRange(ByteRange plain, long length) {
        long from = firstChunk(plain) * ENCRYPTED_BYTES;
        long to = Math.min(length, chunkCount(plain.end()) * ENCRYPTED_BYTES);
        return new ByteRange(from, to - from);
    }
}
