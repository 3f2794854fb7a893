package dev.anvil.blob.peer;

import dev.anvil.blob.PooledBytes;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardUnitRange;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A {@code ShardUnit} as received.
 *
 * @param verified whether the bytes are in the memory in which the drive of this process has verified them
 */
record IncomingShardUnit(int stripe, int crc32c, boolean verified, PooledBytes bytes) {
    /** Returns why this is not the expected unit of the range, if it is not. */
    Optional<ShardException> defect(ShardUnitRange range, int expectedStripe) {
        if (stripe != expectedStripe) {
            return Optional.of(new ShardException(
                    ShardFailure.OUT_OF_ORDER,
                    "drive " + range.shard().drive() + " sent stripe " + stripe + " instead of " + expectedStripe));
        }
        return isIntact()
                ? Optional.empty()
                : Optional.of(new ShardException(
                        ShardFailure.CORRUPT,
                        "stripe " + stripe + " of shard " + range.shard() + " was received with a wrong checksum"));
    }

    boolean isIntact() {
        if (verified) {
            return true;
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes.view());
        return (int) crc.getValue() == crc32c;
    }
}
