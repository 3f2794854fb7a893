package dev.anvil.checksum;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/** The MD5 of one message, computed together with the MD5 of other messages by {@link MultiBufferMd5}. */
final class BatchedMd5 implements Md5 {
    static final int BLOCK_BYTES = 64;
    /** Shorter updates are computed directly, because batching them would cost more than it saves. */
    private static final int MIN_BATCH_BLOCKS = 256;

    private static final int LENGTH_BYTES = Long.BYTES;
    private static final byte PADDING_START = (byte) 0x80;

    private final MultiBufferMd5 hasher;
    private final Md5BatchingPolicy batching = new Md5BatchingPolicy();
    private final int[] state = {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476};
    private final byte[] partialBlock = new byte[BLOCK_BYTES];
    private int partialBytes;
    private long length;

    BatchedMd5(MultiBufferMd5 hasher) {
        this.hasher = hasher;
    }

    @Override
    public void update(byte[] bytes, int offset, int count) {
        Objects.checkFromIndexSize(offset, count, bytes.length);
        length += count;
        int position = offset;
        int remaining = count;
        if (partialBytes > 0) {
            int copied = Math.min(remaining, BLOCK_BYTES - partialBytes);
            System.arraycopy(bytes, position, partialBlock, partialBytes, copied);
            partialBytes += copied;
            position += copied;
            remaining -= copied;
            if (partialBytes == BLOCK_BYTES) {
                NativeChecksums.md5(state, partialBlock, 0, 1);
                partialBytes = 0;
            }
        }
        int blocks = remaining / BLOCK_BYTES;
        if (blocks > 0) {
            process(bytes, position, blocks);
            position += blocks * BLOCK_BYTES;
            remaining -= blocks * BLOCK_BYTES;
        }
        if (remaining > 0) {
            System.arraycopy(bytes, position, partialBlock, 0, remaining);
            partialBytes = remaining;
        }
    }

    private void process(byte[] bytes, int offset, int blocks) {
        if (blocks < MIN_BATCH_BLOCKS) {
            NativeChecksums.md5(state, bytes, offset, blocks);
        } else {
            hasher.process(batching, state, bytes, offset, blocks);
        }
    }

    @Override
    public void allowBatching() {
        batching.allowBatching();
    }

    @Override
    public void stopBatching() {
        batching.stopBatching();
    }

    @Override
    public byte[] digest() {
        partialBlock[partialBytes++] = PADDING_START;
        if (partialBytes > BLOCK_BYTES - LENGTH_BYTES) {
            Arrays.fill(partialBlock, partialBytes, BLOCK_BYTES, (byte) 0);
            NativeChecksums.md5(state, partialBlock, 0, 1);
            partialBytes = 0;
        }
        Arrays.fill(partialBlock, partialBytes, BLOCK_BYTES - LENGTH_BYTES, (byte) 0);
        ByteBuffer.wrap(partialBlock)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(BLOCK_BYTES - LENGTH_BYTES, length * Byte.SIZE);
        NativeChecksums.md5(state, partialBlock, 0, 1);
        ByteBuffer digest = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN);
        for (int word : state) {
            digest.putInt(word);
        }
        return digest.array();
    }
}
