package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardSummary;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.StorageFailure.CatalogueRolledBack;
import dev.anvil.storage.engine.StorageFailure.DriveBusy;
import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import dev.anvil.storage.engine.StorageFailure.DriveForeign;
import dev.anvil.storage.engine.StorageFailure.DriveFull;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.StorageFailure.ShardNotFound;
import dev.anvil.storage.engine.StorageFailure.ShardNotOpen;
import dev.anvil.storage.engine.StorageFailure.ShardRefused;
import dev.anvil.storage.engine.StorageFailure.UnitCorrupt;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DriveTest {
    private static final long SEED = 42;
    private static final DriveSettings SETTINGS =
            new DriveSettings(64 << 10, 4 << 10, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1));

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final Shards shards = new Shards(random);
    private final Superblock superblock = Superblock.create(NodeId.create());
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private FakeDisk disk = new FakeDisk(random);
    private Drive drive;

    @BeforeEach
    void openDrive() throws IOException {
        new SuperblockStore(disk).write(superblock);
        drive = open(SETTINGS);
    }

    private Drive open(DriveSettings settings) throws IOException {
        return Drive.openWithoutThreads(disk, superblock, settings, () -> now, random);
    }

    private void restart() throws IOException {
        drive = open(SETTINGS);
    }

    private Shard sealed(int... lengths) {
        Shard shard = shards.shard(lengths);
        CompletableFuture<Void> done = Shards.write(drive, shard, false);
        drive.commit();
        assertThat(done).isCompleted();
        return shard;
    }

    private void delete(ShardId... ids) {
        CompletableFuture<Integer> done = drive.delete(List.of(ids));
        drive.commit();
        assertThat(done).isCompleted();
    }

    private void assertReadable(Shard shard) {
        assertThat(Shards.read(drive, shard.id()).toArray(new byte[0][]))
                .isDeepEqualTo(shard.units().toArray(new byte[0][]));
    }

    @Test
    void shardIsReadableAfterItsSealIsDurable() {
        Shard shard = shards.shard(100, 200, 1);
        CompletableFuture<Void> done = Shards.write(drive, shard, true);

        assertThat(done).isNotDone();
        assertThatThrownBy(() -> drive.read(shard.id(), 0)).isInstanceOf(ShardNotFound.class);

        drive.commit();
        assertThat(done).isCompleted();
        assertReadable(shard);
        assertThat(drive.list(Optional.empty(), 10)).containsExactly(new SealedShard(shard.id(), 301));
    }

    @Test
    void acceptsUnitsOfMaximumAndZeroSize() throws IOException {
        Shard largest = sealed(UnitData.MAX_BYTES);
        Shard empty = sealed(0);
        restart();
        assertReadable(largest);
        assertReadable(empty);
    }

    @Test
    void openShardCannotBeContinuedAfterARestart() throws IOException {
        Shard small = sealed(10);
        Shard spread = sealed(40_000, 40_000, 40_000, 7);
        Shard open = shards.shard(10, 10);
        drive.append(open.id(), UnitData.of(0, ByteBuffer.wrap(open.units().getFirst())));
        drive.commit();

        restart();

        assertReadable(small);
        assertReadable(spread);
        assertThat(drive.contains(open.id())).isFalse();
        assertThat(drive.status().liveBytes()).isEqualTo(small.length() + spread.length());
        assertThatThrownBy(() -> drive.append(
                        open.id(), UnitData.of(1, ByteBuffer.wrap(open.units().get(1)))))
                .isInstanceOf(ShardNotOpen.class);
    }

    @Test
    void idleShardIsDropped() {
        ShardId id = shards.id();
        drive.append(id, UnitData.of(0, ByteBuffer.allocate(100)));
        now = now.plus(Duration.ofMinutes(11));
        drive.maintain();

        assertThat(drive.status().openShards()).isZero();
        assertThatThrownBy(() -> drive.seal(id, 1, 100)).isInstanceOf(ShardNotOpen.class);
    }

    @Test
    void unitOutOfOrderIsRefused() {
        ShardId id = shards.id();
        drive.append(id, UnitData.of(0, ByteBuffer.allocate(1)));
        assertThatThrownBy(() -> drive.append(id, UnitData.of(2, ByteBuffer.allocate(1))))
                .isInstanceOf(ShardRefused.class)
                .hasMessageContaining("unit 2 was received instead of unit 1");
        assertThatThrownBy(() -> drive.seal(id, 1, 1)).isInstanceOf(ShardNotOpen.class);
    }

    @Test
    void mismatchedSealIsRefused() {
        ShardId units = shards.id();
        drive.append(units, UnitData.of(0, ByteBuffer.allocate(5)));
        assertThatThrownBy(() -> drive.seal(units, 2, 5)).isInstanceOf(ShardRefused.class);

        ShardId length = shards.id();
        assertThatThrownBy(() -> drive.appendLast(length, UnitData.of(0, ByteBuffer.allocate(5)), 6))
                .isInstanceOf(ShardRefused.class)
                .hasMessageContaining("has 5 bytes, but the seal expects 6");
        assertThat(drive.status().openShards()).isZero();
    }

    @Test
    void corruptUnitIsRefused() {
        ShardId id = shards.id();
        assertThatThrownBy(() -> drive.append(id, new UnitData(0, 12345, false, ByteBuffer.allocate(5))))
                .isInstanceOf(UnitCorrupt.class);
    }

    @Test
    void sealedShardRefusesUnits() {
        Shard shard = sealed(10);
        assertThatThrownBy(() -> drive.append(shard.id(), UnitData.of(0, ByteBuffer.allocate(1))))
                .isInstanceOf(ShardRefused.class)
                .hasMessageContaining("already sealed");
        drive.abort(shard.id());
        assertReadable(shard);
    }

    @Test
    void numberOfOpenShardsIsLimited() {
        for (int i = 0; i < SETTINGS.maxOpenShards(); i++) {
            drive.append(shards.id(), UnitData.of(0, ByteBuffer.allocate(1)));
        }
        assertThatThrownBy(() -> drive.append(shards.id(), UnitData.of(0, ByteBuffer.allocate(1))))
                .isInstanceOf(DriveBusy.class);
    }

    @Test
    void deletionIsDurableAndIdempotent() throws IOException {
        Shard shard = sealed(10, 10);
        Shard other = sealed(10);
        CompletableFuture<Integer> first = drive.delete(List.of(shard.id(), shards.id()));
        CompletableFuture<Integer> second = drive.delete(List.of(shard.id()));
        assertThat(second).isNotDone();
        drive.commit();
        assertThat(first).isCompletedWithValue(1);
        assertThat(second).isCompletedWithValue(0);
        assertThat(drive.delete(List.of(shard.id()))).isCompletedWithValue(0);

        restart();
        assertThat(drive.contains(shard.id())).isFalse();
        assertReadable(other);
    }

    @Test
    void deletedShardsUseNoSpace() {
        List<ShardId> ids = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            ids.add(sealed(5_000).id());
        }
        assertThat(disk.segmentBytes()).isGreaterThan(500_000);
        delete(ids.toArray(ShardId[]::new));
        drive.maintain();
        assertThat(disk.segmentBytes()).isZero();
        assertThat(drive.status().usedBytes()).isZero();

        assertReadable(sealed(10));
    }

    @Test
    void reusesSegmentFiles() throws IOException {
        List<Shard> first = fill(4);
        assertThat(spares()).isEmpty();
        drive.prepare();
        assertThat(spares()).hasSize(1);

        delete(first.stream().map(Shard::id).toArray(ShardId[]::new));
        drive.maintain();
        assertThat(spares()).as("only a few spare files are kept").hasSize(2);
        assertThat(disk.segmentBytes()).isZero();

        restart();
        List<Shard> second = fill(2);
        assertThat(spares()).as("spare files of the previous process are used").isEmpty();
        second.forEach(this::assertReadable);
        restart();
        second.forEach(this::assertReadable);
        first.forEach(shard -> assertThat(drive.contains(shard.id())).isFalse());
        assertThat(drive.damageAtStart()).isEmpty();
    }

    @Test
    void fullDriveRemembersTheEpochAndStoresItLater() throws IOException {
        UUID catalogue = new UUID(1, 2);
        drive.claimFor(new CatalogueStamp(catalogue, 4));
        List<String> files = disk.list();
        disk.capacity(0);

        drive.requireUpToDate(new CatalogueStamp(catalogue, 6));
        drive.maintain();

        assertThatThrownBy(() -> drive.requireUpToDate(new CatalogueStamp(catalogue, 5)))
                .isInstanceOf(StorageFailure.CatalogueRolledBack.class);
        assertThat(disk.list()).isEqualTo(files);
        disk.capacity(1 << 20);
        drive.maintain();
        assertThat(new SuperblockStore(disk.afterPowerLoss()).read())
                .map(Superblock::epoch)
                .hasValue(6L);
    }

    @Test
    void nearlyFullDriveKeepsNoSpareFiles() throws IOException {
        fill(4);
        drive.maintain();
        long usable = drive.status().usableBytes();
        drive.prepare();
        drive.maintain();
        assertThat(spares()).hasSize(1);
        assertThat(drive.status().usableBytes())
                .as("spare files count as free space")
                .isEqualTo(usable);

        disk.capacity(disk.segmentBytes() + 10 * SETTINGS.segmentBytes());
        drive.maintain();
        assertThat(spares()).isEmpty();
        fill(1);
        drive.prepare();
        assertThat(spares()).isEmpty();
    }

    @Test
    void statusAccountsForPreparedFiles() throws IOException {
        fill(1);
        drive.prepare();
        assertThat(drive.status().preparedBytes()).isGreaterThanOrEqualTo(SETTINGS.segmentBytes());

        for (int i = 0; i < 100 && !spares().isEmpty(); i++) {
            sealed(5_000);
        }

        assertThat(spares()).isEmpty();
        assertThat(drive.status().preparedBytes())
                .as("the empty end of the file that has become a segment")
                .isBetween(SETTINGS.segmentBytes() - 6_000, SETTINGS.segmentBytes());
    }

    @Test
    void drivesThatShareADiskKeepOneSpareFileEach() throws IOException {
        disk.driveCount(6);
        drive.delete(fill(4).stream().map(Shard::id).toList());

        drive.maintain();
        drive.prepare();

        assertThat(spares()).hasSize(1);
    }

    /** Writes shards that fill this number of segments. */
    private List<Shard> fill(int segments) {
        List<Shard> shards = new ArrayList<>();
        while (shards.size() < segments * (SETTINGS.segmentBytes() / 5_300)) {
            shards.add(sealed(5_000));
        }
        return shards;
    }

    private List<String> spares() {
        return disk.list().stream().filter(name -> name.startsWith("spare-")).toList();
    }

    @Test
    void compactionFreesTheSpaceOfDeletedShards() throws IOException {
        List<Shard> kept = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            Shard shard = sealed(3_000, 20);
            if (i % 10 == 0) {
                kept.add(shard);
            } else {
                delete(shard.id());
            }
        }
        long before = disk.segmentBytes();
        while (drive.maintain()) {
            kept.forEach(this::assertReadable);
        }
        assertThat(disk.segmentBytes()).isLessThan(before / 4);
        kept.forEach(this::assertReadable);
        restart();
        kept.forEach(this::assertReadable);
        assertThat(drive.status().shards()).isEqualTo(kept.size());
    }

    @Test
    void detectsAFlippedBit() {
        Shard shard = sealed(1_000);
        String segment = disk.list().stream()
                .filter(name -> Segment.numberOf(name) > 0)
                .findFirst()
                .orElseThrow();
        disk.flipBit(segment, RecordHeader.SIZE * 2 + 500);

        assertThatThrownBy(() -> drive.read(shard.id(), 0))
                .isInstanceOf(ShardCorrupt.class)
                .hasMessageContaining(superblock.drive().toString())
                .hasMessageContaining("segment-00000001.log at offset 64");
        assertThat(drive.status().corruptions()).isEqualTo(1);
    }

    @Test
    void flippedBitInTheActiveSegmentLosesOneShard() throws IOException {
        Shard first = sealed(1_000);
        Shard second = sealed(1_000);
        Shard third = sealed(1_000);
        disk.flipBit(Segment.nameOf(1), RecordHeader.SIZE + RecordHeader.recordSize(1_000) + 500);
        restart();

        assertReadable(first);
        assertThat(drive.contains(second.id())).isFalse();
        assertReadable(third);
        assertThat(drive.damageAtStart()).singleElement().asString().contains("segment-00000001.log");
    }

    /** Writes may reach the drive in any order. After a kill the seal may exist without its unit. */
    @Test
    void partiallyWrittenShardIsNeverReportedAsIntact() throws IOException {
        Shard whole = sealed(1_000, 1_000);
        long end = RecordHeader.SIZE + 2 * RecordHeader.recordSize(1_000);
        Shard cut = shards.shard(1_000, 1_000);
        Shards.write(drive, cut, false);
        disk.neverWrites(Segment.nameOf(1), end + RecordHeader.SIZE);
        for (int start = 0; start < 2; start++) {
            restart();
            assertReadable(whole);
            assertThat(drive.contains(cut.id())).isFalse();
            assertThat(drive.missing(List.of(whole.id(), cut.id()))).containsExactly(cut.id());
            long millis = whole.id().createdAt().toEpochMilli();
            assertThat(drive.summarize(millis, millis + 1, 9)).isEqualTo(ShardSummary.of(List.of(whole.id())));
            assertThat(drive.summarize(0, millis, 9)).isEqualTo(ShardSummary.EMPTY);
            assertThat(drive.summarize(millis + 1, Long.MAX_VALUE, 9))
                    .isEqualTo(ShardSummary.EMPTY.plus(cut.id(), false));
            assertThat(drive.damageAtStart()).isEmpty();
            assertThat(drive.corrupt(1)).as("a crash is no reason for an alarm").isEmpty();
        }
    }

    @Test
    void fullDriveRefusesWritesOnly() throws IOException {
        drive = open(new DriveSettings(
                64 << 10, 0, 32 << 10, 50_000, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1)));
        disk.capacity(400_000);
        List<Shard> written = new ArrayList<>();
        assertThatThrownBy(() -> {
                    while (written.size() < 1_000) {
                        written.add(sealed(4_000));
                    }
                })
                .isInstanceOf(DriveFull.class);

        assertThat(drive.status().failure()).isEmpty();
        assertReadable(written.getFirst());
        delete(written.stream().map(Shard::id).toArray(ShardId[]::new));
        drive.maintain();
        assertReadable(sealed(4_000));
    }

    @Test
    void fullFileSystemRefusesWrites() {
        disk.capacity(20_000);
        Shard first = sealed(4_000);
        assertThatThrownBy(() -> Shards.write(drive, shards.shard(17_000), false))
                .isInstanceOf(DriveFull.class);
        assertThat(drive.status().failure()).isEmpty();
        assertReadable(first);
    }

    @Test
    void writeErrorFailsTheDrive() {
        Shard good = sealed(10);
        CompletableFuture<Void> done = Shards.write(drive, shards.shard(10), false);
        disk.failWithProbability(1);
        drive.commit();
        disk.failWithProbability(0);

        assertThat(done).isCompletedExceptionally();
        assertThat(drive.status().failure())
                .hasValueSatisfying(reason -> assertThat(reason).contains("sync"));
        assertThatThrownBy(() -> sealed(10)).isInstanceOf(DriveFailed.class);
        assertThatThrownBy(() -> drive.delete(List.of(good.id()))).isInstanceOf(DriveFailed.class);
        assertReadable(good);
    }

    @Test
    void missingFolderFailsTheDrive() throws IOException {
        for (String name : disk.list()) {
            disk.delete(name);
        }
        assertThatThrownBy(drive::maintain).isInstanceOf(DriveFailed.class).hasMessageContaining("missing");
    }

    /** Maintenance lists the files of the superblock, and then a write from a newer catalogue replaces them. */
    @Test
    void superblockMayChangeDuringMaintenance() throws Exception {
        UUID catalogue = UUID.randomUUID();
        drive.claimFor(new CatalogueStamp(catalogue, 1));
        AtomicReference<Thread> claim = new AtomicReference<>();
        disk.afterListing(() -> {
            disk.afterListing(() -> {});
            Thread claiming = Thread.ofPlatform().start(() -> drive.claimFor(new CatalogueStamp(catalogue, 2)));
            claim.set(claiming);
            joinFor(claiming, Duration.ofMillis(200));
        });
        drive.maintain();
        Objects.requireNonNull(claim.get()).join();

        assertThat(drive.status().failure()).isEmpty();
        assertThat(new SuperblockStore(disk).read().orElseThrow().epoch()).isEqualTo(2);
    }

    private static void joinFor(Thread thread, Duration limit) {
        try {
            thread.join(limit);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void unexpectedErrorInMaintenanceFailsTheDrive() throws Exception {
        try (Drive running = Drive.open(
                disk,
                superblock,
                new DriveSettings(64 << 10, 0, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofMillis(1)),
                Duration.ZERO,
                () -> now,
                random)) {
            disk.afterListing(() -> {
                throw new IllegalStateException("injected");
            });
            // The maintenance lists the files only if the copy that it has read last has changed, which may be either.
            disk.flipBit("superblock-00000002", 0);
            disk.flipBit("superblock-00000001", 0);
            assertThat(awaitFailure(running)).contains("maintenance", "injected");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"scrub", "maintenance"})
    void unexpectedEndOfAThreadFailsTheDrive(String name) throws Exception {
        InstantSource clock = () -> {
            if (Thread.currentThread().getName().startsWith(name)) {
                throw new AssertionError("injected");
            }
            return now;
        };
        try (Drive running = Drive.open(
                disk,
                superblock,
                new DriveSettings(64 << 10, 0, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofMillis(1)),
                Duration.ofDays(1),
                clock,
                random)) {
            assertThat(awaitFailure(running)).contains(name, "injected");
        }
    }

    /** Returns the reason, which a thread of the drive reports. */
    private static String awaitFailure(Drive running) {
        return await("the drive fails")
                .until(() -> running.status().failure(), Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void unexpectedErrorOfAnAppendFailsTheDrive() {
        Shard good = sealed(10);
        disk.afterWrite(() -> {
            throw new IllegalStateException("injected");
        });
        assertThatThrownBy(() -> sealed(10)).isInstanceOf(DriveFailed.class).hasMessageContaining("injected");
        disk.afterWrite(() -> {});

        assertThatThrownBy(() -> sealed(10)).as("the end of the log is unknown").isInstanceOf(DriveFailed.class);
        assertReadable(good);
    }

    @Test
    void failedStartLeavesNoFileOpen() throws IOException {
        fill(3);
        drive.close();
        assertThat(disk.openFiles()).isZero();
        int failures = 0;
        boolean opened = false;
        for (int opens = 0; !opened; opens++) {
            disk.index().discard();
            disk.failAfterOpens(opens);
            try {
                restart();
                opened = true;
            } catch (IOException _) {
                failures++;
                assertThat(disk.openFiles()).as("after %d opened files", opens).isZero();
            }
        }
        assertThat(failures).isGreaterThanOrEqualTo(3);
    }

    @Test
    void refusedStartLeavesNoFileOpen() throws IOException {
        fill(3);
        drive.close();
        Superblock other = new Superblock(DriveId.create(), superblock.node(), Optional.empty(), 0);
        assertThatThrownBy(() -> Drive.openWithoutThreads(disk, other, SETTINGS, () -> now, random))
                .isInstanceOf(DriveRefused.class);
        assertThat(disk.openFiles()).isZero();
    }

    @Test
    void refusesSegmentsOfAnotherDrive() {
        sealed(10);
        Superblock other = new Superblock(DriveId.create(), superblock.node(), Optional.empty(), 0);
        assertThatThrownBy(() -> Drive.openWithoutThreads(disk, other, SETTINGS, () -> now, random))
                .isInstanceOf(DriveRefused.class)
                .hasMessageContaining("written by a different drive");
    }

    @Test
    void driveBelongsToOneCatalogue() throws IOException {
        UUID catalogue = UUID.randomUUID();
        drive.requireCatalogue(new CatalogueStamp(UUID.randomUUID(), 1));
        drive.claimFor(new CatalogueStamp(catalogue, 7));
        drive.claimFor(new CatalogueStamp(catalogue, 3));
        assertThat(new SuperblockStore(disk).read().orElseThrow().epoch()).isEqualTo(7);
        CatalogueStamp other = new CatalogueStamp(UUID.randomUUID(), 9);
        assertThatThrownBy(() -> drive.claimFor(other)).isInstanceOf(DriveForeign.class);
        assertThatThrownBy(() -> drive.requireCatalogue(other)).isInstanceOf(DriveForeign.class);
    }

    @Test
    void refusesDeletionsOfARestoredCatalogue() {
        UUID catalogue = UUID.randomUUID();
        drive.requireUpToDate(new CatalogueStamp(catalogue, 7));
        assertThatThrownBy(() -> drive.requireUpToDate(new CatalogueStamp(catalogue, 6)))
                .isInstanceOf(CatalogueRolledBack.class)
                .hasMessageContaining("epoch 7");
        drive.requireUpToDate(new CatalogueStamp(catalogue, 8));
    }

    @Test
    void damagedSuperblockIsRewritten() throws IOException {
        for (String name : disk.list()) {
            if (name.startsWith("superblock")) {
                disk.flipBit(name, 20);
            }
        }
        drive.maintain();
        assertThat(new SuperblockStore(disk).read()).contains(superblock);
    }

    @Test
    void scrubDetectsEveryFlippedBit() throws IOException {
        List<Shard> all = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            all.add(sealed(random.nextInt(1, 3_000), random.nextInt(1, 3_000)));
        }
        drive.scrub();
        assertThat(drive.corrupt(10)).isEmpty();
        String segment = disk.list().stream()
                .filter(name -> Segment.numberOf(name) == 1)
                .findFirst()
                .orElseThrow();
        long before = drive.status().corruptions();
        for (int at = RecordHeader.SIZE; at < 20_000; at += 997) {
            disk.flipBit(segment, at);
        }
        drive.scrub();
        assertThat(drive.status().corruptions()).isGreaterThan(before);
        List<ShardId> found = drive.corrupt(1_000);
        for (Shard shard : all) {
            if (found.contains(shard.id())) {
                assertThatThrownBy(() -> assertReadable(shard)).isInstanceOf(ShardCorrupt.class);
                assertThat(drive.missing(List.of(shard.id()))).containsExactly(shard.id());
            } else {
                assertReadable(shard);
            }
        }
        assertThat(found).isNotEmpty();
        assertThat(drive.summarize(0, Long.MAX_VALUE, 1_000))
                .isNotEqualTo(ShardSummary.of(all.stream().map(Shard::id).toList()));
        delete(found.toArray(new ShardId[0]));
        assertThat(drive.corrupt(10)).isEmpty();
    }

    @Test
    void interruptedScrubContinues() throws IOException {
        for (int i = 0; i < 10; i++) {
            sealed(100);
        }
        ScrubTest.stopAfter(drive, 400);
        restart();
        Scrub second = drive.newScrub(Duration.ofHours(1), Scrub.DAILY_BYTES, () -> true);
        assertThat(second.dueIn()).isZero();
        second.run();
        assertThat(second.verifiedBytes()).isEqualTo(600);
        assertThat(second.finished()).isEqualTo(now);
        assertThat(drive.newScrub(Duration.ofHours(1), Scrub.DAILY_BYTES, () -> true)
                        .dueIn())
                .isEqualTo(Duration.ofHours(1));
    }
}
