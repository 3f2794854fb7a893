package dev.anvil.gc.reconcile;

import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.FetchedUnit;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardInspector;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.Urgency;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Component;

/**
 * Checks a shard by reading all of it, which verifies the checksums of its records. A shard that its drive reports as
 * damaged fails even if all units can be read: it may have lost its seal, or be readable only at times.
 */
@Component
final class FullReadShardCheck implements ShardCheck {
    private static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(30);

    /** The number of units that are requested in advance, which limits the memory. */
    private static final int WINDOW = 4;

    private final Map<Urgency, DrivesClient> clients = new ConcurrentHashMap<>();
    private final DrivesClient drives;
    private final ShardInspector inspector;

    FullReadShardCheck(DrivesClient drives, ShardInspector inspector) {
        this.inspector = inspector;
        this.drives = drives;
    }

    @Override
    public Optional<ShardFailure> check(BlobLayout blob, int slot, Urgency urgency) throws InterruptedException {
        long stripeBytes = (long) blob.scheme().data() * blob.unitBytes();
        int stripes = Math.toIntExact(Math.ceilDiv(blob.length(), stripeBytes));
        ShardPlacement shard = blob.shard(slot).orElseThrow();
        if (stripes == 0) {
            return Optional.empty();
        }
        // Contains at most the requested units and one failure.
        BlockingQueue<Optional<ShardFailure>> results = new LinkedBlockingQueue<>();
        ShardRead read = clients.computeIfAbsent(urgency, drives::at)
                .read(new ShardUnitRange(shard, 0, stripes), new UnitListener(results));
        try {
            int requested = Math.min(WINDOW, stripes);
            read.request(requested);
            for (int received = 0; received < stripes; received++) {
                Optional<ShardFailure> result = results.poll(PROGRESS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                if (result == null) {
                    return Optional.of(ShardFailure.UNREACHABLE);
                }
                if (result.isPresent()) {
                    return result;
                }
                if (requested < stripes) {
                    requested++;
                    read.request(1);
                }
            }
            return inspector.missing(shard.drive(), List.of(shard.shard())).isEmpty()
                    ? Optional.empty()
                    : Optional.of(ShardFailure.CORRUPT);
        } catch (ShardException e) {
            return Optional.of(e.failure());
        } finally {
            read.cancel();
        }
    }

    private static final class UnitListener implements ShardRead.Listener {
        private final BlockingQueue<Optional<ShardFailure>> results;

        UnitListener(BlockingQueue<Optional<ShardFailure>> results) {
            this.results = results;
        }

        @Override
        public void onUnit(FetchedUnit unit) {
            unit.bytes().release();
            results.add(Optional.empty());
        }

        @Override
        public void onFailure(ShardException failure) {
            results.add(Optional.of(failure.failure()));
        }
    }
}
