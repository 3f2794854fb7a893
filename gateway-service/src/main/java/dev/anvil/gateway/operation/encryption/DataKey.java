package dev.anvil.gateway.operation.encryption;

import dev.anvil.blob.BlobSink;
import dev.anvil.model.BlobId;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ETag;
import dev.anvil.model.crypto.Hashes;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/** The key that encrypts the data of a version. {@link #toString} does not reveal it. */
public final class DataKey {
    static final int BYTES = 32;
    private static final int ETAG_BYTES = 16;

    private final byte[] bytes;

    DataKey(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a key has " + BYTES + " bytes, not " + bytes.length);
        }
        this.bytes = bytes.clone();
    }

    byte[] bytes() {
        return bytes.clone();
    }

    /** Returns the encrypted body. The blob must be new. */
    public InputStream encryptingStream(BlobId blob, InputStream plain) {
        return new EncryptingStream(cipherOf(blob), plain);
    }

    /** Returns a sink that decrypts the chunks containing the range and passes on its plain bytes. */
    public DecryptingSink decryptingSink(BlobId blob, long encryptedLength, ByteRange plain, BlobSink receiver) {
        return new DecryptingSink(cipherOf(blob), encryptedLength, plain, receiver);
    }

    /** Returns an entity tag that reveals nothing about the data without the key. */
    public ETag etagFor(ETag md5) {
        byte[] tag = Hashes.hmacSha256(bytes, "anvil entity tag", HexFormat.of().parseHex(md5.value()));
        return new ETag(HexFormat.of().formatHex(Arrays.copyOf(tag, ETAG_BYTES)));
    }

    private ChunkCipher cipherOf(BlobId blob) {
        byte[] name = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(blob.value().getMostSignificantBits())
                .putLong(blob.value().getLeastSignificantBits())
                .array();
        return new ChunkCipher(Hashes.hmacSha256(bytes, "anvil blob", name));
    }

    @Override
    public String toString() {
        return "DataKey[hidden]";
    }
}
