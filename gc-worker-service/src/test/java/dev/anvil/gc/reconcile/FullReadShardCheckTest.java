package dev.anvil.gc.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.FetchedUnit;
import dev.anvil.blob.PooledBytes;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardInspector;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.blob.ShardWriter;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.ShardSummary;
import dev.anvil.model.Urgency;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FullReadShardCheckTest {
    private final ShardPlacement shard = new ShardPlacement(DriveId.create(), ShardId.create(Instant.EPOCH));
    private final OneShard drive = new OneShard();
    private final FullReadShardCheck check = new FullReadShardCheck(drive, drive);

    @Test
    void shardIsIntactIfAllUnitsAreReadable() throws InterruptedException {
        assertThat(check.check(blob(10 * 4 * 1_024 - 1), 0, Urgency.REPAIR)).isEmpty();

        assertThat(drive.given).isEqualTo(10);
        assertThat(drive.mostWaiting).isLessThanOrEqualTo(4);
    }

    @Test
    void reportsFailuresInAnyUnit() throws InterruptedException {
        for (int bad = 0; bad < 10; bad++) {
            drive.badAt = bad;
            assertThat(check.check(blob(10 * 4 * 1_024), 0, Urgency.REPAIR))
                    .as("unit %d", bad)
                    .contains(ShardFailure.CORRUPT);
        }
    }

    @Test
    void shardThatItsDriveReportsAsDamagedFailsWithReadableUnits() throws InterruptedException {
        drive.lacksSeal = true;

        assertThat(check.check(blob(10 * 4 * 1_024), 0, Urgency.REPAIR)).contains(ShardFailure.CORRUPT);
    }

    @Test
    void emptyBlobIsIntact() throws InterruptedException {
        assertThat(check.check(blob(0), 0, Urgency.REPAIR)).isEmpty();

        assertThat(drive.given).isZero();
    }

    private BlobLayout blob(long length) {
        return new BlobLayout(
                BlobId.create(Instant.EPOCH), length, new RedundancyScheme(4, 2), 1_024, Map.of(0, shard));
    }

    /** A drive that answers immediately in the calling thread. */
    private static final class OneShard implements DrivesClient, ShardInspector {
        boolean lacksSeal;
        int badAt = Integer.MAX_VALUE;
        int given;
        int mostWaiting;

        @Override
        public Set<ShardId> missing(DriveId drive, List<ShardId> shards) {
            return lacksSeal ? Set.copyOf(shards) : Set.of();
        }

        @Override
        public boolean matches(DriveId drive, long fromMillis, long untilMillis, ShardSummary expected) {
            throw new AssertionError("a check compares no summaries");
        }

        @Override
        public Report report(DriveId drive) {
            throw new AssertionError("a check asks for no report");
        }

        @Override
        public boolean isLikelyReachable(DriveId drive) {
            return true;
        }

        @Override
        public ShardWriter write(DriveId drive, ShardId shard, Duration timeout, SilenceTimer silenceTimer) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ShardRead read(ShardUnitRange range, ShardRead.Listener listener) {
            given = 0;
            return new ShardRead() {
                @Override
                public void request(int units) {
                    mostWaiting = Math.max(mostWaiting, units);
                    for (int i = 0; i < units && given <= badAt; i++) {
                        if (given == badAt) {
                            given++;
                            listener.onFailure(new ShardException(ShardFailure.CORRUPT, "a checksum"));
                        } else {
                            listener.onUnit(new FetchedUnit(given++, PooledBytes.unpooled(new byte[8])));
                        }
                    }
                }

                @Override
                public void cancel() {}
            };
        }

        @Override
        public void delete(DriveId drive, List<ShardId> shards, ShardDeletionReason reason, Duration timeout) {
            throw new UnsupportedOperationException();
        }
    }
}
