package dev.anvil.storage.engine.segment;

import dev.anvil.model.ShardId;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The 64 bytes before every payload. The checksum covers salt and position, so that a record from another location, or
 * one that a user stored in an object, is not mistaken for a record of this location.
 * <pre>
 *  0 magic   4 type   5 synced end / 64   8 id, 16 bytes   24 number   28 payload length
 * 32 salt   40 position   48 total   56 CRC32C of the payload   60 CRC32C of the 60 bytes before
 * </pre>
 *
 * @param number stripe of a unit, count of units of a seal, count of entries of a footer, number of a segment
 * @param total the length of the whole shard in its seal, otherwise zero
 */
public record RecordHeader(
        RecordType type, long idHigh, long idLow, int number, int length, long total, int payloadCrc) {
    public static final int SIZE = 64;
    private static final int MAGIC = 0x414e_5652;
    private static final int CRC_AT = 60;
    private static final int SALT_AT = 32;

    public RecordHeader {
        if (number < 0 || length < 0 || total < 0) {
            throw new IllegalArgumentException("number " + number + ", length " + length + ", total " + total);
        }
    }

    public static RecordHeader of(RecordType type, ShardId shard, int number) {
        return of(type, shard, number, crcOf());
    }

    /** @param payloadCrc the checksum of the payload */
    public static RecordHeader of(RecordType type, ShardId shard, int number, int payloadCrc, ByteBuffer... payload) {
        long length = 0;
        for (ByteBuffer part : payload) {
            length += part.remaining();
        }
        UUID id = shard.value();
        return new RecordHeader(
                type,
                id.getMostSignificantBits(),
                id.getLeastSignificantBits(),
                number,
                Math.toIntExact(length),
                0,
                payloadCrc);
    }

    /** Returns the size on the drive of a record with this payload. */
    public static int recordSize(int payloadLength) {
        return Math.addExact(SIZE + payloadLength, RecordLocation.ALIGNMENT - 1) & -RecordLocation.ALIGNMENT;
    }

    public static int crcOf(ByteBuffer... payload) {
        CRC32C crc = new CRC32C();
        for (ByteBuffer part : payload) {
            crc.update(part.duplicate());
        }
        return (int) crc.getValue();
    }

    public static long saltOf(ByteBuffer header) {
        return header.getLong(header.position() + SALT_AT);
    }

    static long syncedEndOf(ByteBuffer header) {
        return (header.getInt(header.position() + 4) & 0xff_ffffL) * SIZE;
    }

    /** Returns the salt of the record that starts here, or empty if none does. */
    public static OptionalLong saltAt(long position, ByteBuffer buffer) {
        if (buffer.remaining() < SIZE) {
            return OptionalLong.empty();
        }
        long salt = saltOf(buffer);
        return decode(buffer, salt, position) == null ? OptionalLong.empty() : OptionalLong.of(salt);
    }

    /** Decodes the header at the buffer's position, or returns null if there is no valid header for this location. */
    public static @Nullable RecordHeader decode(ByteBuffer buffer, long salt, long position) {
        int at = buffer.position();
        if (buffer.remaining() < SIZE || buffer.getInt(at) != MAGIC) {
            return null;
        }
        RecordType type = RecordType.of(buffer.get(at + 4));
        boolean intact = crcOf(buffer.slice(at, CRC_AT)) == buffer.getInt(at + CRC_AT);
        boolean here = buffer.getLong(at + SALT_AT) == salt && buffer.getLong(at + 40) == position;
        if (type == null || !intact || !here) {
            return null;
        }
        return new RecordHeader(
                type,
                buffer.getLong(at + 8),
                buffer.getLong(at + 16),
                buffer.getInt(at + 24),
                buffer.getInt(at + 28),
                buffer.getLong(at + 48),
                buffer.getInt(at + 56));
    }

    public ByteBuffer encode(long salt, long position) {
        return encode(salt, position, 0);
    }

    /** @param syncedEnd the segment is durable up to there, so a crash cannot explain a gap before it */
    public ByteBuffer encode(long salt, long position, long syncedEnd) {
        ByteBuffer buffer = ByteBuffer.allocate(SIZE)
                .putInt(MAGIC)
                .putInt(type.code() << 24 | (int) (syncedEnd / SIZE))
                .putLong(idHigh)
                .putLong(idLow)
                .putInt(number)
                .putInt(length)
                .putLong(salt)
                .putLong(position)
                .putLong(total)
                .putInt(payloadCrc);
        return buffer.putInt(crcOf(buffer.slice(0, CRC_AT))).flip();
    }

    public RecordHeader withTotal(long bytes) {
        return new RecordHeader(type, idHigh, idLow, number, length, bytes, payloadCrc);
    }

    public boolean matches(ByteBuffer payload) {
        return payload.remaining() == length && crcOf(payload) == payloadCrc;
    }

    public int recordSize() {
        return recordSize(length);
    }
}
