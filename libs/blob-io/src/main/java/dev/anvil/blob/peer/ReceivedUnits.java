package dev.anvil.blob.peer;

import dev.anvil.blob.BufferPool;
import dev.anvil.blob.FetchedUnit;
import dev.anvil.blob.PooledBytes;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.model.BlobLayout;
import dev.anvil.storage.v1.ShardUnit;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Checks the units that have crossed the network, by gRPC or by a socket. */
final class ReceivedUnits {
    private ReceivedUnits() {}

    /** Copies the unit of a message into the pool. Throws a {@link ShardException} if it is not the expected one. */
    static FetchedUnit copy(ShardUnit unit, ShardUnitRange range, int expected, BufferPool buffers) {
        int length = unit.getData().size();
        if (length > BlobLayout.MAX_UNIT_BYTES) {
            throw new ShardException(
                    ShardFailure.CORRUPT, "drive " + range.shard().drive() + " sent a unit of " + length + " bytes");
        }
        PooledBytes bytes = PooledBytes.of(buffers.acquire(length), length, buffers);
        unit.getData().copyTo(bytes.view());
        Optional<ShardException> defect = defect(unit, bytes, range, expected);
        if (defect.isPresent()) {
            bytes.release();
            throw defect.get();
        }
        return new FetchedUnit(expected, bytes);
    }

    /** Returns why these bytes are not the expected unit of the range, if they are not. */
    static Optional<ShardException> defect(ShardUnit header, PooledBytes bytes, ShardUnitRange range, int expected) {
        int stripe = header.getStripe();
        if (stripe != expected) {
            return Optional.of(new ShardException(
                    ShardFailure.OUT_OF_ORDER,
                    "drive " + range.shard().drive() + " sent stripe " + stripe + " instead of " + expected));
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes.view());
        return (int) crc.getValue() == header.getCrc32C()
                ? Optional.empty()
                : Optional.of(new ShardException(
                        ShardFailure.CORRUPT,
                        "stripe " + stripe + " of shard " + range.shard() + " was received with a wrong checksum"));
    }
}
