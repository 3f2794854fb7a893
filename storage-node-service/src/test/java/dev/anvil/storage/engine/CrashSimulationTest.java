package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.model.WipeSchedule;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.disk.RunBuffers;
import dev.anvil.storage.engine.index.IndexStore;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.testkit.DriveReader;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes, seals, deletes, compacts and loses power, thousands of times. Afterwards an acknowledged shard is complete, a
 * deleted one does not exist, and any other shard is complete, does not exist, or is reported as damaged.
 * After a pass of the wiper, no file has the content of a shard that does not exist.
 * Half of the disks rotate. Their runs are written at random moments, while several uploads alternate.
 * The index is sometimes lost or replaced by an older one, and must equal one that is rebuilt from the segments.
 */
@RunsIn({Level.CI, Level.MODELS})
class CrashSimulationTest {
    private static final int RUNS = Integer.getInteger("anvil.simulation.runs", 200);
    private static final int ROUNDS_PER_RUN = 12;
    private static final int STEPS_PER_ROUND = 60;

    private static final int GATHERED_UNIT = 700;
    private static final int RUN_MEMORY = 12 * GATHERED_UNIT;
    private static final DriveSettings SETTINGS =
            new DriveSettings(64 << 10, 4 << 10, 32 << 10, 0, 64, Duration.ofSeconds(30), 0.3, Duration.ofSeconds(1));

    @SeededTest(regressions = {67, 309, 609879800})
    void acknowledgedOperationsSurviveCrashes(long first) {
        Seed.simulate(first, RUNS, seed -> new Simulation(seed, 0).run());
    }

    /**
     * A corrupt record is reported as missing. It is never returned as something else and almost never lost without a
     * report.
     */
    @SeededTest
    void flippedBitsAreDetected(long first) {
        Seed.simulate(first, RUNS / 4, seed -> new Simulation(seed, 3).run());
    }

    private enum Fate {
        /** Sealed or being sealed, without an acknowledgement. */
        UNKNOWN,
        ACKNOWLEDGED,
        /** Being deleted, without an acknowledgement. */
        DELETING,
        DELETED,
        /** Never sealed. */
        OPEN
    }

    private record Upload(Shard shard, int nextStripe) {}

    private static final class Simulation {
        private final SplittableRandom random;
        private final Shards shards;
        private final Superblock superblock = Superblock.create(NodeId.create());
        private final Map<ShardId, Shard> written = new HashMap<>();
        private final Map<ShardId, Fate> fates = new HashMap<>();
        private final List<Runnable> acknowledgements = new ArrayList<>();
        private final List<Upload> uploads = new ArrayList<>();
        private final Queue<Runnable> waitingRuns = new ArrayDeque<>();
        private final boolean rotates;
        private Instant now = Instant.parse("2026-01-01T00:00:00Z");
        private final int flips;
        private int flipped;
        private NavigableMap<byte[], byte[]> olderIndex = IndexStore.newRows();
        private FakeDisk disk;
        private Drive drive;

        /** @param flips the maximum number of bits that flip at each crash */
        Simulation(long seed, int flips) throws IOException {
            this.flips = flips;
            random = new SplittableRandom(seed);
            shards = new Shards(random);
            rotates = random.nextBoolean();
            disk = new FakeDisk(random);
            new SuperblockStore(disk).write(superblock);
            drive = open();
        }

        private Drive open() throws IOException {
            uploads.clear();
            waitingRuns.clear();
            disk.rotate(rotates ? new RunBuffers(RUN_MEMORY, GATHERED_UNIT) : RunBuffers.NONE);
            Drive opened = Drive.openWithoutThreads(disk, superblock, SETTINGS, () -> now, random);
            opened.writeRunsOn(waitingRuns::add);
            return opened;
        }

        void run() throws IOException {
            for (int round = 0; round < ROUNDS_PER_RUN; round++) {
                disk.failWithProbability(random.nextInt(3) == 0 ? 0.005 : 0);
                for (int i = 0; i < STEPS_PER_ROUND; i++) {
                    step();
                }
                if (random.nextBoolean()) {
                    maintainHalfway();
                }
                crash();
                if (flips == 0) {
                    check();
                } else {
                    checkRotten();
                }
            }
            if (flips == 0) {
                checkWiped();
                compareWithRebuiltIndex();
                deleteEverything();
                compareWithRebuiltIndex();
            }
        }

        private void step() {
            try {
                switch (random.nextInt(rotates ? 22 : 16)) {
                    case 0, 1, 2, 3 -> write();
                    case 4 -> writeWithoutSeal();
                    case 5, 6 -> delete();
                    case 7, 8, 9 -> drive.commit();
                    case 10 -> now = now.plusSeconds(random.nextInt(20));
                    case 11 -> drive.prepare();
                    case 12 -> drive.wipe();
                    case 13 -> {
                        now = now.plus(WipeSchedule.INTERVAL);
                        drive.wipe();
                    }
                    case 14 -> drive.checkpoint();
                    case 15 -> drive.maintain();
                    case 16, 17, 18 -> IntStream.range(0, 4).forEach(_ -> continueAnUpload());
                    default -> Optional.ofNullable(waitingRuns.poll()).ifPresent(Runnable::run);
                }
            } catch (StorageFailure e) {
                // An injected failure: either the drive has failed, or this shard was refused and its state is still
                // unknown.
                assertThat(e).isInstanceOf(StorageFailure.DriveFailed.class);
            }
            acknowledgements.forEach(Runnable::run);
        }

        /** Interrupts a compaction at a random position. */
        private void maintainHalfway() {
            disk.failWithProbability(0.1);
            try {
                while (drive.maintain()) {
                    disk.failWithProbability(0.2);
                }
            } catch (StorageFailure.DriveFailed _) {
                assertThat(drive.status().failure()).isPresent();
            }
        }

        private void write() {
            Shard shard = randomShard();
            fates.put(shard.id(), Fate.UNKNOWN);
            acknowledgeWhen(Shards.write(drive, shard, random.nextBoolean()), shard);
        }

        private void continueAnUpload() {
            if (uploads.size() < 4) {
                Shard shard = shards.shard(IntStream.range(0, random.nextInt(2, 7))
                        .map(_ -> GATHERED_UNIT)
                        .toArray());
                written.put(shard.id(), shard);
                fates.put(shard.id(), Fate.OPEN);
                uploads.add(new Upload(shard, 0));
            }
            // Otherwise this thread would wait for a buffer that only it can free.
            while (disk.runBuffers().usedBytes() == RUN_MEMORY) {
                waitingRuns.remove().run();
            }
            Upload upload = uploads.remove(random.nextInt(uploads.size()));
            Shard shard = upload.shard();
            UnitData unit = UnitData.of(
                    upload.nextStripe(), ByteBuffer.wrap(shard.units().get(upload.nextStripe())));
            try {
                if (random.nextInt(20) == 0) {
                    drive.abort(shard.id());
                } else if (unit.stripe() < shard.units().size() - 1) {
                    drive.append(shard.id(), unit);
                    uploads.add(new Upload(shard, unit.stripe() + 1));
                } else {
                    fates.put(shard.id(), Fate.UNKNOWN);
                    acknowledgeWhen(drive.appendLast(shard.id(), unit, shard.length()), shard);
                }
            } catch (StorageFailure.ShardNotOpen | StorageFailure.ShardRefused _) {
                // The upload has paused for too long, so the drive has dropped the shard or its gathered units.
                fates.put(shard.id(), Fate.OPEN);
            }
        }

        private void acknowledgeWhen(CompletableFuture<Void> durable, Shard shard) {
            whenDone(durable, () -> {
                if (fates.get(shard.id()) == Fate.UNKNOWN) {
                    fates.put(shard.id(), Fate.ACKNOWLEDGED);
                }
            });
        }

        private void writeWithoutSeal() {
            Shard shard = randomShard();
            fates.put(shard.id(), Fate.OPEN);
            for (int stripe = 0; stripe < shard.units().size(); stripe++) {
                drive.append(
                        shard.id(),
                        UnitData.of(stripe, ByteBuffer.wrap(shard.units().get(stripe))));
            }
            if (random.nextBoolean()) {
                drive.abort(shard.id());
            }
        }

        private Shard randomShard() {
            int units = random.nextInt(4) == 0 ? random.nextInt(1, 6) : 1;
            int[] lengths = random.ints(units, 0, random.nextInt(8) == 0 ? 20_000 : 2_000)
                    .map(length -> length == GATHERED_UNIT ? length + 1 : length)
                    .toArray();
            // Some shards need several rows of the index.
            Shard shard = shards.shard(
                    random.nextInt(60) == 0 ? random.ints(140, 0, 11).toArray() : lengths);
            written.put(shard.id(), shard);
            return shard;
        }

        private void delete() {
            List<ShardId> victims = fates.entrySet().stream()
                    .filter(entry -> entry.getValue() != Fate.OPEN && random.nextInt(4) == 0)
                    .map(Map.Entry::getKey)
                    .sorted()
                    .toList();
            victims.forEach(id -> fates.merge(id, Fate.DELETING, (old, next) -> old == Fate.DELETED ? old : next));
            whenDone(drive.delete(victims), () -> victims.forEach(id -> fates.put(id, Fate.DELETED)));
        }

        private void whenDone(CompletableFuture<?> future, Runnable action) {
            Set<Boolean> once = new HashSet<>();
            acknowledgements.add(() -> {
                if (future.isDone() && !future.isCompletedExceptionally() && once.add(true)) {
                    action.run();
                }
            });
        }

        private void crash() throws IOException {
            acknowledgements.clear();
            disk.failWithProbability(0);
            // Otherwise only the process was killed: unsynced writes remain readable, and are still not durable.
            if (random.nextInt(3) > 0) {
                disk = disk.afterPowerLoss();
                // The reader is slow, so it gets a sample of the disks.
                if (flips == 0 && fates.size() % 4 == 0) {
                    readAsDocumented();
                }
            }
            flipped = random.nextInt(flips + 1);
            for (int i = 0; i < flipped; i++) {
                disk.flipSomeBit();
            }
            switch (random.nextInt(10)) {
                case 0 -> disk.index().discard();
                case 1 -> disk.index().restore(olderIndex);
                case 2, 3, 4, 5 -> olderIndex = disk.index().rows();
                default -> {}
            }
            Optional<String> last = lastSegment();
            drive = open();
            if (flips == 0 && last.isPresent() && last.equals(lastSegment())) {
                assertThat(disk.isSynced(last.get()))
                        .as("the replayed end of the log is durable")
                        .isTrue();
            }
            if (random.nextInt(4) == 0) {
                // Recovery also writes, and may be interrupted itself.
                disk = disk.afterPowerLoss();
                drive = open();
            }
        }

        private void readAsDocumented() {
            var found = new DriveReader(disk.list().stream().collect(Collectors.toMap(name -> name, disk::content)))
                    .shards();
            fates.forEach((id, fate) -> {
                switch (fate) {
                    case ACKNOWLEDGED ->
                        assertThat(found.get(id.value()))
                                .containsExactlyElementsOf(shardOf(id).units());
                    case DELETED, OPEN -> assertThat(found).doesNotContainKey(id.value());
                    case UNKNOWN, DELETING -> {}
                }
            });
        }

        private Optional<String> lastSegment() {
            return disk.list().stream()
                    .filter(name -> Segment.numberOf(name) > 0)
                    .max(String::compareTo);
        }

        private void check() {
            Set<ShardId> listed = new HashSet<>();
            drive.list(Optional.empty(), 1_000_000).forEach(shard -> listed.add(shard.id()));
            Set<ShardId> incomplete = new HashSet<>();
            fates.replaceAll((id, fate) -> {
                boolean stored = listed.remove(id);
                boolean there = drive.contains(id);
                if (stored && !there) {
                    assertThat(fate)
                            .as("state of the incomplete shard %s", id)
                            .isNotIn(Fate.ACKNOWLEDGED, Fate.DELETED);
                    assertThat(drive.missing(List.of(id))).containsExactly(id);
                    incomplete.add(id);
                    return Fate.DELETING;
                }
                switch (fate) {
                    case ACKNOWLEDGED ->
                        assertThat(there).as("acknowledged shard %s exists", id).isTrue();
                    case DELETED, OPEN ->
                        assertThat(there)
                                .as("%s shard %s does not exist", fate, id)
                                .isFalse();
                    case UNKNOWN, DELETING -> {}
                }
                if (there) {
                    assertThat(Shards.read(drive, id).toArray(new byte[0][]))
                            .as("content of %s", id)
                            .isDeepEqualTo(shardOf(id).units().toArray(new byte[0][]));
                }
                // Shards that exist after a restart are durable, and those that do not exist never return.
                return there ? Fate.ACKNOWLEDGED : Fate.DELETED;
            });
            assertThat(listed).as("unknown shards").isEmpty();
            long bytes = fates.entrySet().stream()
                    .filter(entry -> entry.getValue() == Fate.ACKNOWLEDGED)
                    .mapToLong(entry -> shardOf(entry.getKey()).length())
                    .sum();
            long incompleteBytes = drive.list(Optional.empty(), 1_000_000).stream()
                    .filter(shard -> incomplete.contains(shard.id()))
                    .mapToLong(SealedShard::length)
                    .sum();
            assertThat(drive.status().liveBytes()).isEqualTo(bytes + incompleteBytes);
        }

        /**
         * A flipped bit may also damage the record of a deletion. The deleted shard then exists again as garbage, for
         * the sweep.
         */
        private void checkRotten() {
            boolean reported = !drive.damageAtStart().isEmpty();
            int missing = 0;
            for (ShardId id : List.copyOf(fates.keySet())) {
                try {
                    assertThat(Shards.read(drive, id).toArray(new byte[0][]))
                            .as("content of %s", id)
                            .isDeepEqualTo(shardOf(id).units().toArray(new byte[0][]));
                    assertThat(fates.get(id))
                            .as("state of the existing shard %s", id)
                            .isNotEqualTo(Fate.OPEN);
                    fates.put(id, Fate.ACKNOWLEDGED);
                } catch (StorageFailure.ShardCorrupt _) {
                    assertThat(drive.missing(List.of(id)))
                            .as("corrupt shards are reported")
                            .containsExactly(id);
                    fates.put(id, fates.get(id) == Fate.OPEN ? Fate.OPEN : Fate.UNKNOWN);
                } catch (StorageFailure.ShardNotFound _) {
                    missing += fates.get(id) == Fate.ACKNOWLEDGED ? 1 : 0;
                    fates.put(id, fates.get(id) == Fate.ACKNOWLEDGED ? Fate.UNKNOWN : fates.get(id));
                }
            }
            // A damaged last record cannot be distinguished from one that was never written. A comparison with the
            // catalogue finds it.
            assertThat(missing <= flipped || reported)
                    .as("%s shards are missing, and the drive says %s", missing, drive.status())
                    .isTrue();
        }

        private Shard shardOf(ShardId id) {
            return Objects.requireNonNull(written.get(id));
        }

        /** Acts as the sweep, and lets the week pass for which segments with torn records are held. */
        private void releaseHeldSegments() {
            var _ = drive.delete(drive.missing(fates.keySet()));
            drive.commit();
            now = now.plus(HeldSegments.HOLD_TIME);
            for (int round = 0; round < 4 * ROUNDS_PER_RUN; round++) {
                drive.maintain();
            }
            check();
        }

        private void checkWiped() throws IOException {
            releaseHeldSegments();
            while (drive.wipe()) {
                if (random.nextInt(4) == 0) {
                    drive.maintain();
                }
            }
            assertThat(drive.status().wipedUntil()).isEqualTo(now);
            disk = disk.afterPowerLoss();
            String content = disk.allContent();
            assertThat(fates.keySet())
                    .filteredOn(
                            id -> fates.get(id) == Fate.DELETED && shardOf(id).occursIn(content))
                    .as("deleted shards whose content is in a file")
                    .isEmpty();
            drive = open();
            check();
        }

        private void compareWithRebuiltIndex() throws IOException {
            // This completes the dropping of segments, of which a rebuild knows nothing.
            drive.maintain();
            drive.checkpoint();
            FakeDisk copy = disk.afterPowerLoss();
            copy.index().discard();
            Drive rebuilt = Drive.openWithoutThreads(copy, superblock, SETTINGS, () -> now, random);
            rebuilt.checkpoint();
            List<String> dropped = droppedSegmentsInRows();
            if (dropped.isEmpty()) {
                assertThat(describeIndex(disk, drive)).isEqualTo(describeIndex(copy, rebuilt));
            } else {
                // Without its footer, a segment cannot name all of its shards. A later compaction cleans their rows.
                assertThat(dropped).allMatch(disk::hasFailedRepeatedReads);
                assertThat(drive.list(Optional.empty(), 1_000_000))
                        .isEqualTo(rebuilt.list(Optional.empty(), 1_000_000));
            }
        }

        private List<String> droppedSegmentsInRows() {
            NavigableMap<byte[], byte[]> rows = disk.index().rows();
            return written.keySet().stream()
                    .map(id -> new IndexedShard(id, rows.get(IndexKey.SHARD.of(id, 0)), rows::get))
                    .flatMap(shard -> shard.segmentsWithDeadRecords().stream())
                    .map(Segment::nameOf)
                    .filter(name -> !disk.list().contains(name))
                    .toList();
        }

        /** Leaves out the flags of segments and the dead ranges, because a rebuild may wipe a range again. */
        private static List<String> describeIndex(FakeDisk disk, Drive drive) {
            List<String> lines = new ArrayList<>();
            NavigableMap<byte[], byte[]> rows = disk.index().rows();
            HexFormat hex = HexFormat.of();
            rows.headMap(IndexKey.INCOMPLETE.end())
                    .forEach((key, row) -> lines.add(hex.formatHex(key) + "=" + hex.formatHex(row)));
            rows.subMap(IndexKey.SEGMENT.of(), IndexKey.SEGMENT.end()).forEach((key, row) -> {
                Segment segment = Segment.decode(IndexKey.numberIn(key, 0), row);
                lines.add(segment.name() + ": " + segment.liveBytes() + " of " + segment.end());
            });
            DriveStatus status = drive.status();
            lines.add(List.of(
                            status.shards(),
                            status.liveBytes(),
                            status.usedBytes(),
                            status.garbageBytes(),
                            status.deletionRecords())
                    .toString());
            return lines;
        }

        private void deleteEverything() {
            CompletableFuture<Integer> deleted = drive.delete(fates.keySet());
            drive.commit();
            assertThat(deleted).isCompleted();
            now = now.plus(Duration.ofDays(1));
            for (int i = 0; i < 50 && drive.maintain(); i++) {
                // Each call compacts one segment.
            }
            drive.maintain();
            assertThat(disk.segmentBytes())
                    .as("bytes left after everything was deleted")
                    .isZero();
        }
    }
}
