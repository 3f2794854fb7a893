package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import dev.anvil.storage.engine.StorageFailure.DriveFull;
import dev.anvil.storage.engine.StorageFailure.ShardRefused;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ShardIndexTest {
    /** A segment takes 15 units of this size. */
    private static final int UNIT = 4_000;

    private static final DriveSettings SETTINGS =
            new DriveSettings(64 << 10, 0, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1));

    private final DriveOnFakeDisk on;

    ShardIndexTest() throws IOException {
        on = new DriveOnFakeDisk(SETTINGS);
    }

    @Test
    void readsOfAStartAndOpenFilesDoNotFollowTheNumberOfSegments() throws IOException {
        List<Shard> shards = on.fill(3 * SegmentFiles.MAX_OPEN, 40_000);
        on.assertReadable(shards);
        assertThat(on.disk.openFiles()).isLessThanOrEqualTo(SegmentFiles.MAX_OPEN + 2);
        on.drive.checkpoint();
        Shard behindTheCheckpoint = on.sealed(40_000);
        AtomicInteger reads = new AtomicInteger();
        on.disk.onRead(_ -> reads.incrementAndGet());

        on.restart();

        assertThat(reads).hasValueLessThan(10);
        on.assertReadable(shards);
        on.assertReadable(List.of(behindTheCheckpoint));
    }

    @Test
    void listingMergesStoredAndChangedRows() {
        List<Shard> shards = new ArrayList<>(on.fill(2_000, 1));
        shards.add(on.sealed(new int[200]));
        on.drive.checkpoint();
        on.delete(shards.subList(300, 1_500));
        shards.subList(300, 1_500).clear();
        shards.addAll(on.fill(700, 1));

        List<ShardId> listed = new ArrayList<>();
        List<SealedShard> page = on.drive.list(Optional.empty(), 267);
        while (!page.isEmpty()) {
            page.forEach(shard -> listed.add(shard.id()));
            page = on.drive.list(Optional.of(listed.getLast()), 267);
        }

        assertThat(listed).isEqualTo(shards.stream().map(Shard::id).toList());
    }

    @Test
    void adjacentUnitsAreStoredAsExtents() {
        Shard shard = on.sealed(IntStream.generate(() -> 10).limit(500).toArray());
        on.drive.checkpoint();

        assertThat(on.disk.index().rows().headMap(IndexKey.SHARD.end()).values())
                .hasSize(8)
                .allMatch(row -> row.length < 24);
        on.assertReadable(List.of(shard));

        on.delete(List.of(shard));
        on.drive.checkpoint();

        assertThat(on.disk.index().rows().subMap(IndexKey.DEAD_RANGE.of(), IndexKey.DEAD_RANGE.end()))
                .hasSize(1);
    }

    @Test
    void errorOfTheIndexNeverMeansThatAShardIsMissing() throws IOException {
        List<Shard> shards = on.fill(20, UNIT);
        ShardId id = shards.getFirst().id();
        on.drive.checkpoint();
        on.disk.failWithProbability(1);

        assertThatThrownBy(() -> on.drive.missing(List.of(id))).isInstanceOf(DriveFailed.class);
        assertThatThrownBy(() -> on.drive.read(id, 0)).isInstanceOf(DriveFailed.class);
        assertThatThrownBy(() -> on.drive.delete(List.of(id))).isInstanceOf(DriveFailed.class);
        assertThatThrownBy(() -> on.drive.list(Optional.empty(), 1)).isInstanceOf(DriveFailed.class);
        assertThat(on.drive.status().failure().orElseThrow()).contains("its index failed");

        on.disk.failWithProbability(0);
        on.restart();
        on.assertReadable(shards);
    }

    @Test
    void segmentWithAWrongCounterIsNotDropped() throws IOException {
        List<Shard> shards = on.fill(20, UNIT);
        on.drive.checkpoint();
        NavigableMap<byte[], byte[]> rows = on.disk.index().rows();
        rows.computeIfPresent(IndexKey.SEGMENT.of(1), (_, row) -> {
            Segment segment = Segment.decode(1, row);
            segment.setLiveBytes(0);
            return segment.encode();
        });

        assertMaintenanceRejects(rows, "more live records");
        on.assertReadable(shards);
    }

    @Test
    void compactionDoesNotDiscardAShardWhoseRowIsLost() throws IOException {
        List<Shard> shards = on.fill(20, UNIT);
        on.delete(shards.subList(2, 15));
        on.drive.checkpoint();
        NavigableMap<byte[], byte[]> rows = on.disk.index().rows();
        rows.remove(IndexKey.SHARD.of(shards.getFirst().id(), 0));

        assertMaintenanceRejects(rows, "fewer live records");
        on.assertReadable(shards.subList(0, 2));
    }

    private void assertMaintenanceRejects(NavigableMap<byte[], byte[]> rows, String reason) throws IOException {
        on.disk.index().restore(rows);
        on.restart();
        assertThatThrownBy(on::settle).isInstanceOf(DriveFailed.class).hasMessageContaining(reason);
        on.restart();
        on.settle();
    }

    @Test
    void scrubReportsShardsThatWereLostTogetherWithTheirFooter() throws IOException {
        List<Shard> shards = on.fill(20, UNIT);
        truncate(1, 14);

        on.drive.scrub();

        assertThat(on.drive.corrupt(10)).containsExactly(shards.get(14).id());
    }

    @Test
    void indexThatIsAheadOfTheSegmentsIsRebuilt() throws IOException {
        List<Shard> shards = on.fill(20, UNIT);
        on.drive.checkpoint();
        truncate(2, 3);

        on.restart();

        assertThat(on.drive.rebuildReason()).hasValue("segment-00000002.log has lost records at its end");
        assertThat(on.drive.status().shards()).isEqualTo(18);
        on.assertReadable(shards.subList(0, 18));
    }

    private void truncate(int segment, int records) throws IOException {
        try (DriveFile file = on.disk.open(Segment.nameOf(segment))) {
            file.truncate(records * 4_096L + 100);
        }
    }

    @Test
    void segmentThatDisappearsAndReturnsCausesRebuilds() throws IOException {
        List<Shard> shards = on.fill(40, UNIT);
        on.drive.checkpoint();
        on.disk.rename(Segment.nameOf(1), "moved");
        on.restart();
        assertThat(on.drive.rebuildReason()).hasValue("segment-00000001.log is missing");
        assertThat(on.drive.status().shards()).isEqualTo(25);

        on.disk.rename("moved", Segment.nameOf(1));
        on.restart();

        assertThat(on.drive.rebuildReason()).hasValue("segment-00000001.log is not in the index");
        on.assertReadable(shards);
    }

    @Test
    void deletionOutlivesTheOriginalThatCompactionLeftBehind() throws IOException {
        List<Shard> shards = on.fill(16, UNIT);
        on.delete(shards.subList(2, 16));
        // The damaged first shard keeps its segment, after the second one has been copied.
        on.disk.flipBit(Segment.nameOf(1), 1_000);
        on.settle();
        on.delete(List.of(shards.get(1)));
        on.now = on.now.plus(Duration.ofDays(1));
        on.settle();
        on.settle();

        on.rebuild();

        assertThat(on.drive.list(Optional.empty(), 10))
                .map(SealedShard::id)
                .containsExactly(shards.getFirst().id());
    }

    @Test
    void compactionReleasesTheDeletionsThatADamagedSegmentCouldNotName() throws IOException {
        List<Shard> shards = on.fill(25, UNIT);
        on.delete(shards.subList(0, 15));
        List<Shard> later = on.fill(10, UNIT);
        truncate(1, 10);
        on.settle();
        assertThat(on.disk.list()).doesNotContain(Segment.nameOf(1));
        assertThat(on.drive.status().deletionRecords()).isEqualTo(5);

        on.delete(shards.subList(15, 25));
        on.settle();

        assertThat(on.drive.status().deletionRecords()).isZero();
        on.rebuild();
        assertThat(on.drive.status().shards()).isEqualTo(later.size());
        on.assertReadable(later);
    }

    @Test
    void crashAfterCompactionNeedsNoRebuild() throws IOException {
        List<Shard> shards = on.fill(60, UNIT);
        on.drive.checkpoint();
        on.delete(shards.subList(2, 50));
        on.drive.maintain();

        on.restart();

        assertThat(on.disk.list()).doesNotContain(Segment.nameOf(1));
        assertThat(on.drive.rebuildReason()).isEmpty();
    }

    @Test
    void deadSegmentIsDroppedFromADiskThatIsTooFullForACheckpoint() throws IOException {
        List<Shard> shards = on.fill(20, UNIT);
        on.drive.checkpoint();
        on.delete(shards.subList(0, 15));
        on.disk.capacity(0);

        on.drive.maintain();

        assertThat(on.disk.list()).doesNotContain(Segment.nameOf(1));
        on.restart();
        assertThat(on.drive.status().shards()).isEqualTo(5);
        on.assertReadable(shards.subList(15, 20));
    }

    @Test
    void abortedShardStaysDeadAfterARebuild() throws IOException {
        on.fill(10, UNIT);
        Shard shard = new Shards(Seed.random()).shard(UNIT);
        on.drive.append(shard.id(), UnitData.of(0, ByteBuffer.wrap(shard.units().getFirst())));
        on.drive.commit();
        on.drive.abort(shard.id());
        assertThatThrownBy(() -> Shards.write(on.drive, shard, false)).isInstanceOf(ShardRefused.class);

        on.settle();
        on.rebuild();

        assertThat(on.drive.status().shards()).isEqualTo(10);
        assertThat(shard.occursIn(on.disk.allContent())).isFalse();
    }

    @Test
    void idCannotBeUsedBesideItsDeletion() {
        Shard shard = on.sealed(100);
        on.fill(20, UNIT);
        on.delete(List.of(shard));

        assertThatThrownBy(() -> Shards.write(on.drive, shard, false)).isInstanceOf(ShardRefused.class);
    }

    @Test
    void deletionOfManyLargeShardsAndItsReplayKeepFewRowsInMemory() throws IOException {
        List<Shard> shards = interleavedShards(100_000);
        on.drive.checkpoint();
        NavigableMap<byte[], byte[]> before = on.disk.index().rows();

        on.delete(shards);
        on.disk.index().restore(before);
        on.restart();

        assertThat(on.disk.index().largestWrite).isLessThan(70_000);
        assertThat(on.drive.status().shards()).isZero();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void writeWaitsOnlyForOneStepOfAHugeDeletion() {
        List<ShardId> ids = interleavedShards(40_000).stream().map(Shard::id).toList();
        CompletableFuture<Void> begun = new CompletableFuture<>();
        on.disk.afterWrite(() -> begun.complete(null));
        CompletableFuture<Integer> deleted = CompletableFuture.supplyAsync(
                () -> on.drive.deleteInSteps(ids), Thread.ofPlatform().daemon()::start);
        begun.join();

        on.sealed(1);

        assertThat(on.drive.missing(ids)).hasSize(17);
        await().until(() -> {
            on.drive.commit();
            return deleted.isDone();
        });
        assertThat(deleted).isCompletedWithValue(40);
        assertThat(on.drive.status().shards()).isOne();
    }

    @Test
    void driveWhoseChangesFitNeitherOnTheDiskNorInMemoryOpensAgain() throws IOException {
        List<Shard> kept = on.fill(1, UNIT);
        List<Shard> shards = interleavedShards(70_000);
        on.drive.checkpoint();
        on.disk.index().full = true;
        on.delete(shards);
        assertThatThrownBy(() -> on.sealed(1)).isInstanceOf(DriveFull.class);

        on.restart();

        on.assertReadable(kept);
    }

    /** Writes pairs of shards whose units alternate, as those of concurrent uploads do. */
    private List<Shard> interleavedShards(int totalUnits) {
        int units = 1_000;
        Shards source = new Shards(Seed.random());
        List<Shard> shards = Stream.generate(() -> source.shard(new int[units]))
                .limit(totalUnits / units)
                .toList();
        for (int first = 0; first < shards.size(); first += 2) {
            List<Shard> pair = shards.subList(first, first + 2);
            for (int unit = 0; unit < 2 * units; unit++) {
                on.drive.append(pair.get(unit % 2).id(), UnitData.of(unit / 2, ByteBuffer.allocate(0)));
            }
            for (Shard shard : pair) {
                var _ = on.drive.seal(shard.id(), units, 0);
            }
            on.drive.commit();
        }
        return shards;
    }

    @Test
    void scrubDoesNotListTheSegments() {
        on.fill(20, UNIT);
        AtomicInteger listings = new AtomicInteger();
        on.disk.afterListing(listings::incrementAndGet);

        on.drive.scrub();

        assertThat(listings).hasValue(0);
    }
}
