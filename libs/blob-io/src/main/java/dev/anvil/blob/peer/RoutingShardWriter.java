package dev.anvil.blob.peer;

import dev.anvil.blob.ShardWriter;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Chooses between gRPC and a socket at the first unit, which shows whether the shard is long. */
final class RoutingShardWriter implements ShardWriter {
    interface Ways {
        /** @param unitsFollow whether the first unit is not the last one */
        ShardWriter open(int firstUnitBytes, boolean unitsFollow);
    }

    private final Ways ways;
    private @Nullable ShardWriter chosen;

    RoutingShardWriter(Ways ways) {
        this.ways = ways;
    }

    private ShardWriter writer(int unitBytes, boolean unitsFollow) {
        if (chosen == null) {
            chosen = ways.open(unitBytes, unitsFollow);
        }
        return chosen;
    }

    @Override
    public void append(byte[] array, int offset, int length) {
        writer(length, true).append(array, offset, length);
    }

    @Override
    public CompletableFuture<Void> appendAndSeal(byte[] array, int offset, int length) {
        return writer(length, false).appendAndSeal(array, offset, length);
    }

    @Override
    public CompletableFuture<Void> seal() {
        return writer(0, false).seal();
    }

    @Override
    public void abort() {
        if (chosen != null) {
            chosen.abort();
        }
    }
}
