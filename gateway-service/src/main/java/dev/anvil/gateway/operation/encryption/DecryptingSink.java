package dev.anvil.gateway.operation.encryption;

import dev.anvil.blob.BlobSink;
import dev.anvil.model.ByteRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Decrypts the chunks that contain a range of a blob and passes on the plain bytes of the range. */
public final class DecryptingSink implements BlobSink {
    /** This many chunks are passed on together, because each call can be a change of thread. */
    private static final int MAX_CHUNKS = 8;

    private final ChunkCipher cipher;
    private final ByteRange range;
    private final ByteRange encryptedRange;
    private final long lastChunk;
    private final long encryptedLength;
    private final BlobSink receiver;
    private final byte[] encrypted = new byte[EncryptedRanges.ENCRYPTED_BYTES];
    private final byte[][] plain = new byte[MAX_CHUNKS][];
    private final List<ByteBuffer> decrypted = new ArrayList<>(MAX_CHUNKS);

    private long chunk;
    private int buffered;

    DecryptingSink(ChunkCipher cipher, long encryptedLength, ByteRange range, BlobSink receiver) {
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

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        write(new ByteBuffer[] {bytes});
    }

    @Override
    public void write(ByteBuffer[] units) throws IOException {
        for (ByteBuffer unit : units) {
            add(unit);
        }
        passOn();
    }

    private void add(ByteBuffer bytes) throws IOException {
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
        int slot = decrypted.size();
        if (plain[slot] == null) {
            plain[slot] = new byte[EncryptedRanges.ENCRYPTED_BYTES];
        }
        int length = cipher.decrypt(chunk, chunk == lastChunk, encrypted, buffered, plain[slot]);
        long start = chunk * EncryptedRanges.PLAIN_BYTES;
        int from = (int) Math.max(0, range.offset() - start);
        int to = (int) Math.min(length, range.end() - start);
        chunk++;
        buffered = 0;
        decrypted.add(ByteBuffer.wrap(plain[slot], from, to - from));
        if (decrypted.size() == MAX_CHUNKS) {
            passOn();
        }
    }

    private void passOn() throws IOException {
        if (!decrypted.isEmpty()) {
            receiver.write(decrypted.toArray(ByteBuffer[]::new));
            decrypted.clear();
        }
    }
}
