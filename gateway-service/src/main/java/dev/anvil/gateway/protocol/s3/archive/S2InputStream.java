package dev.anvil.gateway.protocol.s3.archive;

import dev.anvil.model.io.BulkInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Decompresses a stream of S2, with which minio-go compresses archives, or of Snappy, which S2 extends by copies that
 * repeat the last offset. No Java library reads it.
 *
 * @see <a href="https://github.com/google/snappy/blob/main/framing_format.txt">Snappy's framing format</a>
 * @see <a href="https://github.com/klauspost/compress/tree/master/s2#format-extensions">The extensions of S2</a>
 */
final class S2InputStream extends BulkInputStream {
    static final int IDENTIFIER = 0xff;

    private static final Set<String> NAMES = Set.of("S2sTwO", "sNaPpY");
    private static final int NAME_BYTES = 6;
    private static final int COMPRESSED = 0;
    private static final int UNCOMPRESSED = 1;
    private static final int FIRST_SKIPPABLE = 0x80;
    private static final int CHECKSUM_BYTES = 4;
    private static final int CHECKSUM_MASK = 0xa282ead8;

    /** The default of the encoder. */
    private static final int MAX_BLOCK_BYTES = 1 << 20;

    private final InputStream in;
    private final byte[] block = new byte[MAX_BLOCK_BYTES];
    private int position;
    private int length;
    private long unreadInChunk;

    /** The source should be buffered. */
    S2InputStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int read(byte[] bytes, int offset, int max) throws IOException {
        if (max == 0 || !fill()) {
            return max == 0 ? 0 : -1;
        }
        int count = Math.min(max, length - position);
        System.arraycopy(block, position, bytes, offset, count);
        position += count;
        return count;
    }

    private boolean fill() throws IOException {
        while (position == length) {
            int type = in.read();
            if (type < 0) {
                return false;
            }
            unreadInChunk = 3;
            unreadInChunk = number(3);
            if (type == COMPRESSED || type == UNCOMPRESSED) {
                readBlock(type == COMPRESSED);
            } else if (type == IDENTIFIER) {
                require(unreadInChunk == NAME_BYTES
                        && NAMES.contains(new String(in.readNBytes(NAME_BYTES), StandardCharsets.ISO_8859_1)));
            } else {
                require(type >= FIRST_SKIPPABLE);
                in.skipNBytes(unreadInChunk);
            }
        }
        return true;
    }

    private void readBlock(boolean compressed) throws IOException {
        int expected = (int) number(CHECKSUM_BYTES);
        position = 0;
        length = 0;
        if (compressed) {
            decompress();
        } else {
            literal(unreadInChunk);
        }
        CRC32C checksum = new CRC32C();
        checksum.update(block, 0, length);
        require(Integer.rotateRight((int) checksum.getValue(), 15) + CHECKSUM_MASK == expected);
    }

    private void decompress() throws IOException {
        long declared = varint();
        long offset = 0;
        while (unreadInChunk > 0) {
            int tag = (int) number(1);
            int high = tag >> 2;
            switch (tag & 3) {
                case 0 -> literal(1 + (high < 60 ? high : number(high - 59)));
                case 1 -> {
                    long given = ((long) (high >> 3) << 8) | number(1);
                    offset = given == 0 ? offset : given;
                    copy(offset, 4 + (given == 0 ? repeatedLength(high & 7) : high & 7));
                }
                default -> {
                    offset = number((tag & 3) == 2 ? 2 : 4);
                    copy(offset, 1L + high);
                }
            }
        }
        require(length == declared);
    }

    private long repeatedLength(int code) throws IOException {
        return switch (code) {
            case 5 -> number(1) + 4;
            case 6 -> number(2) + (1 << 8);
            case 7 -> number(3) + (1 << 16);
            default -> code;
        };
    }

    private void literal(long count) throws IOException {
        requireSpace(count);
        require(count <= unreadInChunk);
        if (in.readNBytes(block, length, (int) count) < count) {
            throw new EOFException("the compressed data ends early");
        }
        unreadInChunk -= count;
        length += (int) count;
    }

    /** Source and target may overlap, which repeats the bytes. */
    private void copy(long offset, long count) throws IOException {
        requireSpace(count);
        require(offset > 0 && offset <= length);
        for (int end = length + (int) count; length < end; length++) {
            block[length] = block[length - (int) offset];
        }
    }

    private long varint() throws IOException {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            require(shift < Integer.SIZE);
            long next = number(1);
            value |= (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
    }

    /** Reads an unsigned number with the least significant byte first. */
    private long number(int bytes) throws IOException {
        require(bytes <= unreadInChunk);
        unreadInChunk -= bytes;
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the compressed data ends early");
            }
            value |= (long) next << (8 * i);
        }
        return value;
    }

    private void requireSpace(long count) throws IOException {
        if (count > MAX_BLOCK_BYTES - length) {
            throw new IOException("a block of S2 is larger than " + MAX_BLOCK_BYTES + " bytes");
        }
    }

    private static void require(boolean valid) throws IOException {
        if (!valid) {
            throw new IOException("invalid data of S2 or Snappy");
        }
    }
}
