package dev.anvil.storage.rpc;

import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.StorageFailure;
import dev.anvil.storage.v1.VerifyUnitsRequest.Range;
import dev.anvil.storage.v1.VerifyUnitsResponse;
import dev.anvil.storage.v1.VerifyUnitsResponse.Result;
import io.grpc.Context;
import java.util.List;

/** Reads units only to learn which of them are intact. Unlike a {@link ReadStream}, it continues after a bad one. */
final class UnitVerifier {
    private static final int MAX_UNITS = 1_000;

    private final Drive drive;
    private final DirectBufferPool buffers;

    UnitVerifier(Drive drive, DirectBufferPool buffers) {
        this.drive = drive;
        this.buffers = buffers;
    }

    VerifyUnitsResponse verify(List<Range> ranges) {
        if (ranges.stream().anyMatch(range -> range.getFirstStripe() < 0 || range.getStripes() < 1)
                || ranges.stream().mapToLong(Range::getStripes).sum() > MAX_UNITS) {
            throw ServiceFailure.invalid("a range has at least one unit, and a request at most " + MAX_UNITS);
        }
        return VerifyUnitsResponse.newBuilder()
                .addAllResults(ranges.stream().map(this::verify).toList())
                .build();
    }

    private Result verify(Range range) {
        ShardId shard = IdProtoConverter.shard(range.getShardId());
        int end = Math.addExact(range.getFirstStripe(), range.getStripes());
        Result.Builder result = Result.newBuilder();
        try {
            int units = drive.budget().call(Urgency.BACKGROUND, () -> drive.units(shard));
            for (int stripe = range.getFirstStripe(); stripe < end; stripe++) {
                if (stripe >= units || !isIntact(shard, stripe)) {
                    result.addBadStripes(stripe);
                }
            }
            result.setDamaged(!drive.missing(List.of(shard)).isEmpty());
        } catch (StorageFailure.ShardNotFound _) {
            result.clear().setMissing(true);
        }
        return result.build();
    }

    private boolean isIntact(ShardId shard, int stripe) {
        if (Context.current().isCancelled()) {
            throw new ServiceFailure(ServiceFailure.Kind.UNAVAILABLE, "CANCELLED", "the caller no longer waits");
        }
        try (var _ = drive.budget().use(Urgency.BACKGROUND);
                DirectBufferPool.PooledBuffer buffer = buffers.newBuffer()) {
            var _ = drive.readUncached(shard, stripe, buffer::take);
            return true;
        } catch (StorageFailure.ShardCorrupt _) {
            return false;
        }
    }
}
