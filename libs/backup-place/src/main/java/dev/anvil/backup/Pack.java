package dev.anvil.backup;

import dev.anvil.model.ByteRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A file with the content of blobs, as docs/reference/backup-format.md describes it. A blob is cut into extents of
 * {@value #EXTENT_BYTES} bytes. A pack holds the extents of many blobs, and only the index of its place knows which.
 *
 * <p>An extent is encrypted with AES-GCM in chunks, so that a range can be read and verified alone. Each pack has a
 * random key and is never written again, so the position of a chunk can be its nonce. The id of the blob and the offset
 * in it are authenticated, so a wrong index yields no content instead of the wrong one.
 */
public final class Pack {
    public static final int EXTENT_BYTES = 4 << 20;
    public static final int KEY_BYTES = 32;
    public static final int FOLDERS = 256;

    static final int CHUNK_BYTES = 1 << 16;
    private static final int TAG_BYTES = 16;
    private static final int NONCE_BYTES = 12;

    /**
     * A part of a blob in a pack.
     *
     * @param number counts the extents of the blob from 0
     * @param position where its first chunk begins in the pack
     * @param length that of the content, without the tags of the chunks
     */
    public record Extent(UUID blob, int number, int position, int length) {
        public long offsetInBlob() {
            return (long) number * EXTENT_BYTES;
        }

        /** Returns the bytes of the pack that are needed for a range of this extent. */
        public ByteRange storedRange(ByteRange range) {
            int from = storedBytes(chunkStart(range.offset()));
            int to = storedBytes(Math.min(length, chunkStart(range.end() + CHUNK_BYTES - 1)));
            return new ByteRange((long) position + from, (long) to - from);
        }
    }

    private final UUID id;
    private final SecretKey key;

    public Pack(UUID id, byte[] key) {
        this.id = id;
        this.key = new SecretKeySpec(key, "AES");
    }

    public UUID id() {
        return id;
    }

    /** Returns the folder of the packs whose ids begin with this byte. */
    public static String folder(UUID catalogue, int firstByte) {
        return "packs-" + catalogue + "/" + HexFormat.of().toHexDigits((byte) firstByte) + "/";
    }

    public static String path(UUID catalogue, UUID pack) {
        return folder(catalogue, (int) (pack.getMostSignificantBits() >>> (Long.SIZE - Byte.SIZE))) + pack;
    }

    /** Returns the space that an extent of this length takes in a pack. */
    public static int storedBytes(int length) {
        return length + Math.ceilDiv(length, CHUNK_BYTES) * TAG_BYTES;
    }

    private static int chunkStart(long offset) {
        return Math.toIntExact(offset - offset % CHUNK_BYTES);
    }

    /** Returns a channel that encrypts the content of the extent into its place in the array of the pack. */
    public WritableByteChannel writer(Extent extent, byte[] pack) {
        return new ExtentWriter(extent, pack);
    }

    /**
     * Returns a range of an extent, or empty if its chunks were changed or cut off.
     *
     * @param stored bytes of the pack that begin at {@code storedFrom}
     */
    public Optional<byte[]> decrypt(Extent extent, ByteRange range, byte[] stored, long storedFrom) {
        if (extent.storedRange(range).end() - storedFrom > stored.length) {
            return Optional.empty();
        }
        int first = chunkStart(range.offset());
        byte[] plain = new byte[Math.min(extent.length(), chunkStart(range.end() + CHUNK_BYTES - 1)) - first];
        try {
            Cipher cipher = newCipher();
            for (int done = 0; done < plain.length; done += CHUNK_BYTES) {
                int position = begin(cipher, Cipher.DECRYPT_MODE, extent, first + done);
                int length = Math.min(CHUNK_BYTES, plain.length - done) + TAG_BYTES;
                cipher.doFinal(stored, Math.toIntExact(position - storedFrom), length, plain, done);
            }
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot decrypt with AES-GCM", e);
        }
        int from = (int) range.offset() - first;
        return Optional.of(
                range.length() == plain.length ? plain : Arrays.copyOfRange(plain, from, from + (int) range.length()));
    }

    private static Cipher newCipher() {
        try {
            return Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM has no AES-GCM", e);
        }
    }

    /** Prepares the cipher for the chunk at this offset of the extent, and returns its position in the pack. */
    private int begin(Cipher cipher, int mode, Extent extent, int offset) throws GeneralSecurityException {
        int position = extent.position() + storedBytes(offset);
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES)
                .putInt(NONCE_BYTES - Integer.BYTES, position)
                .array();
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD(ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(extent.blob().getMostSignificantBits())
                .putLong(extent.blob().getLeastSignificantBits())
                .putLong(extent.offsetInBlob() + offset)
                .array());
        return position;
    }

    /** Only ciphertext reaches the array of the pack, so an extent that cannot be completed reveals nothing. */
    private final class ExtentWriter implements WritableByteChannel {
        private final Extent extent;
        private final byte[] pack;
        private final byte[] chunk;
        private final Cipher cipher = newCipher();
        private int encrypted;
        private int waiting;

        ExtentWriter(Extent extent, byte[] pack) {
            this.extent = extent;
            this.pack = pack;
            this.chunk = new byte[Math.min(CHUNK_BYTES, extent.length())];
        }

        @Override
        public int write(ByteBuffer bytes) throws IOException {
            int count = bytes.remaining();
            if (count > extent.length() - encrypted - waiting) {
                throw new IOException("the content is longer than " + extent);
            }
            while (bytes.hasRemaining()) {
                int taken = Math.min(bytes.remaining(), chunk.length - waiting);
                bytes.get(chunk, waiting, taken);
                waiting += taken;
                if (waiting == chunk.length || encrypted + waiting == extent.length()) {
                    encryptChunk();
                }
            }
            return count;
        }

        private void encryptChunk() {
            try {
                cipher.doFinal(chunk, 0, waiting, pack, begin(cipher, Cipher.ENCRYPT_MODE, extent, encrypted));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot encrypt with AES-GCM", e);
            }
            encrypted += waiting;
            waiting = 0;
        }

        /** Returns false when the extent is complete. */
        @Override
        public boolean isOpen() {
            return encrypted < extent.length();
        }

        @Override
        public void close() {}
    }
}
