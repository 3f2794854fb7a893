package dev.anvil.runtime.channel;

import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.Urgency;
import io.grpc.StatusException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Does the work of {@code ReadShard} for a reader in the process of the storage node. The reader gets the memory in
 * which the drive has verified a unit, which a message of gRPC cannot hand over. The methods block while the disk
 * works, and fail with the status that the call would have.
 */
public interface LocalShards {
    Units read(Request request) throws StatusException;

    /** @param catalogue empty if the reader does not know it yet */
    record Request(
            ShardPlacement shard, int firstStripe, int stripes, Optional<CatalogueStamp> catalogue, Urgency urgency) {}

    /** The units of the request, in their order. */
    interface Units {
        Unit next() throws StatusException;
    }

    /** @param release returns the memory of the bytes to the node */
    record Unit(int stripe, ByteBuffer bytes, Runnable release) {}
}
