package dev.anvil.gc.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.queue.Task;
import dev.anvil.gc.LeasedTasks;
import dev.anvil.gc.audit.ShardPlacementClient;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.LeaseLostException;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.lease.TaskRetryDelayPolicy;
import dev.anvil.gc.move.FakeShardWrites;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.task.TaskType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DrainHandlerTest {
    private static final LeaseCheck HELD = () -> true;

    private final Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final List<DriveId> drives = new ArrayList<>();
    private final Set<DriveId> draining = new HashSet<>();
    private final FakeShardWrites writes = new FakeShardWrites();
    private Runnable afterPage = () -> {};
    private final DrainHandler handler = new DrainHandler(
            new FakePlacements(),
            new ShardMover(
                    catalogue,
                    writes.mover(catalogue),
                    (_, others) -> drives.stream()
                            .filter(drive -> !draining.contains(drive) && !others.contains(drive))
                            .toList()),
            () -> Set.copyOf(draining),
            // Uses one thread, since the fakes are not thread-safe, and small pages, so that several pages are read.
            new DrainSettings(Duration.ofSeconds(1), Duration.ofMinutes(1), 2, 1),
            TaskRetryDelayPolicy.FOR_DRIVES,
            InstantSource.fixed(now));

    DrainHandlerTest() {
        for (int i = 0; i < 5; i++) {
            drives.add(DriveId.create());
        }
        draining.add(drives.getFirst());
    }

    @Test
    void movesAllShardsOfTheDriveAndNoOthers() throws InterruptedException {
        List<BlobLayout> blobs = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            blobs.add(store(i, i + 1, i + 2));
        }

        assertThat(handler.handle(task(), HELD))
                .isEqualTo(new TaskOutcome.Done("moved 4 shards; the drive has no shards left"));

        for (BlobLayout before : blobs) {
            BlobLayout after = layout(before.blob());
            assertThat(after.shards().values())
                    .extracting(ShardPlacement::drive)
                    .doesNotContain(drives.getFirst())
                    .doesNotHaveDuplicates()
                    .hasSize(3);
            before.shards().forEach((slot, shard) -> {
                if (!shard.drive().equals(drives.getFirst())) {
                    assertThat(after.shard(slot)).contains(shard);
                }
            });
        }
    }

    @Test
    void nextScanFindsShardsWrittenInTheMeantime() throws InterruptedException {
        store(0, 1, 2);
        List<BlobLayout> late = new ArrayList<>();
        afterPage = () -> {
            if (late.isEmpty()) {
                late.add(store(0, 3, 4));
            }
        };

        assertThat(handler.handle(task(), HELD))
                .isEqualTo(new TaskOutcome.Done("moved 2 shards; the drive has no shards left"));

        assertThat(layout(late.getFirst().blob()).shards().values())
                .extracting(ShardPlacement::drive)
                .doesNotContain(drives.getFirst());
    }

    @Test
    void skipsTargetDrivesThatRefuse() throws InterruptedException {
        BlobLayout blob = store(0, 1, 2);
        writes.refusing.add(drives.get(3));

        assertThat(handler.handle(task(), HELD)).isInstanceOf(TaskOutcome.Done.class);

        assertThat(layout(blob.blob()).shards().values())
                .extracting(ShardPlacement::drive)
                .contains(drives.get(4));
    }

    @Test
    void postponesTheTaskWithoutATargetDrive() throws InterruptedException {
        BlobLayout blob = store(0, 1, 2, 3, 4);
        store(0, 1, 2);

        TaskOutcome outcome = handler.handle(task(), HELD);

        assertThat(outcome).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(((TaskOutcome.Postponed) outcome).reason())
                .contains("moved 1 shards, 1 could not be moved", "add drives");
        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    @Test
    void stopsWhenTheDriveIsActivatedAgain() throws InterruptedException {
        BlobLayout blob = store(0, 1, 2);
        draining.clear();

        assertThat(handler.handle(task(), HELD)).isInstanceOf(TaskOutcome.Done.class);

        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    @Test
    void stopsWhenTheLeaseIsLost() {
        BlobLayout blob = store(0, 1, 2);

        assertThatThrownBy(() -> handler.handle(task(), () -> false)).isInstanceOf(LeaseLostException.class);

        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    private Task task() {
        return LeasedTasks.of(TaskType.DRAIN, drives.getFirst(), now);
    }

    private BlobLayout store(int... on) {
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < on.length; slot++) {
            shards.put(slot, new ShardPlacement(drives.get(on[slot] % drives.size()), ShardId.create(now)));
        }
        return catalogue.live(FakeCatalogue.layout(new RedundancyScheme(on.length - 1, 1), shards));
    }

    private BlobLayout layout(BlobId blob) {
        return ((BlobStatus.Live) catalogue.lookUp(blob)).layout();
    }

    private final class FakePlacements implements ShardPlacementClient {
        @Override
        public Page page(Optional<BlobId> after, int limit) {
            List<BlobId> ids = catalogue.blobs.keySet().stream()
                    .sorted((one, other) -> one.toString().compareTo(other.toString()))
                    .filter(id -> after.isEmpty()
                            || id.toString().compareTo(after.get().toString()) > 0)
                    .toList();
            List<BlobPlacement> page = ids.stream()
                    .limit(limit)
                    .map(id -> new BlobPlacement(
                            id, layout(id).scheme().shards(), layout(id).shards()))
                    .toList();
            afterPage.run();
            return new Page(page, ids.size() > limit);
        }

        @Override
        public int noteBroken(DriveId drive, List<ShardId> shards, String reason) {
            throw new AssertionError("unexpected report of corrupt shards");
        }

        @Override
        public void noteSeenEpoch(DriveId drive, long epoch) {
            throw new AssertionError("unexpected report of an epoch");
        }
    }
}
