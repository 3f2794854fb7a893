package dev.anvil.blob.peer;

import dev.anvil.blob.PooledBytes;
import java.util.zip.CRC32C;

/**
 * A {@code ShardUnit} as received.
 *
 * @param verified whether the bytes are in the memory in which the drive of this process has verified them
 */
record IncomingShardUnit(int stripe, int crc32c, boolean verified, PooledBytes bytes) {
    boolean isIntact() {
        if (verified) {
            return true;
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes.view());
        return (int) crc.getValue() == crc32c;
    }
}
