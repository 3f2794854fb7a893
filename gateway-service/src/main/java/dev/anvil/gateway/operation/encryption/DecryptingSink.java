package dev.anvil.gateway.operation.encryption;

import dev.anvil.model.ByteRange;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Decrypts the chunks that contain a range of a blob and passes on the plain bytes of the range. */
public final class DecryptingSink {
    /** Receives plain bytes. The buffer is reused after the call. */
    @FunctionalInterface
    public interface Receiver {
        void write(ByteBuffer bytes) throws IOException;
    }

    private final ChunkCipher cipher;
    private final ByteRange range;
    private final ByteRange encryptedRange;
    private final long lastChunk;
    private final long encryptedLength;
    private final Receiver receiver;
    private final byte[] encrypted = new byte[EncryptedRanges.ENCRYPTED_BYTES];
    private final byte[] plain = new byte[EncryptedRanges.ENCRYPTED_BYTES];

    private long chunk;
    private int buffered;

    DecryptingSink(ChunkCipher cipher, long encryptedLength, ByteRange range, Receiver receiver) {
        this.cipher = cipher;
        this.range = range;
        this.encryptedRange = EncryptedRanges.encryptedRange(range, encryptedLength);
        this.encryptedLength = encryptedLength;
        this.lastChunk = EncryptedRanges.chunkCount(EncryptedRanges.plainLength(encryptedLength)) - 1;
        this.receiver = receiver;
        this.chunk = EncryptedRanges.firstChunk(range);
    }

    /** Returns the range of the encrypted data that the caller must write to this sink. */
    public ByteRange encryptedRange() {
        return encryptedRange;
    }

    public void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            long remaining = encryptedLength - chunk * EncryptedRanges.ENCRYPTED_BYTES;
            int chunkLength = (int) Math.min(EncryptedRanges.ENCRYPTED_BYTES, remaining);
            int count = Math.min(bytes.remaining(), chunkLength - buffered);
            bytes.get(encrypted, buffered, count);
            buffered += count;
            if (buffered == chunkLength) {
                decrypt();
            }
        }
    }

    private void decrypt() throws IOException {
        int length = cipher.decrypt(chunk, chunk == lastChunk, encrypted, buffered, plain);
        long start = chunk * EncryptedRanges.PLAIN_BYTES;
        int from = (int) Math.max(0, range.offset() - start);
        int to = (int) Math.min(length, range.end() - start);
        chunk++;
        buffered = 0;
        receiver.write(ByteBuffer.wrap(plain, from, to - from));
    }
}
