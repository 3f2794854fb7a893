package dev.anvil.model;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.UUID;

/**
 * Creates UUIDs of version 7 (RFC 9562): 48 bits of milliseconds, then random bits, so that they sort by creation time.
 */
public final class TimeOrderedUuid {
    private static final SecureRandom RANDOM = new SecureRandom();

    private TimeOrderedUuid() {}

    public static UUID create(Instant created) {
        return create(created, RANDOM.nextLong(), RANDOM.nextLong());
    }

    /** Creates a UUID from given random bits, for tests that replay a run from a seed. */
    public static UUID create(Instant created, long firstRandom, long secondRandom) {
        long mostSignificantBits = created.toEpochMilli() << 16 | 0x7000L | firstRandom & 0x0fffL;
        long leastSignificantBits = 0x8000_0000_0000_0000L | secondRandom & 0x3fff_ffff_ffff_ffffL;
        return new UUID(mostSignificantBits, leastSignificantBits);
    }

    public static Instant creationTime(UUID uuid) {
        return Instant.ofEpochMilli(uuid.getMostSignificantBits() >>> 16);
    }

    public static boolean isVersion7(UUID uuid) {
        return uuid.version() == 7;
    }

    static void requireVersion7(UUID uuid, String what) {
        if (!isVersion7(uuid)) {
            throw new IllegalArgumentException(what + " is a UUID of version 7, not " + uuid);
        }
    }
}
