package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.Urgency;
import dev.anvil.model.WipeSchedule;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WiperTest {
    private static final DriveSettings SETTINGS =
            new DriveSettings(64 << 10, 4 << 10, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1));

    private final DriveOnFakeDisk on;

    WiperTest() throws IOException {
        on = new DriveOnFakeDisk(SETTINGS);
    }

    @Test
    void deletedShardsLeaveTheFilesAndTheirNeighboursStay() throws IOException {
        Shard inFullSegment = on.sealed(1_000, 1_000);
        List<Shard> kept = fill(25);
        Shard inActiveSegment = on.sealed(1_000);
        on.delete(List.of(inFullSegment, inActiveSegment));
        on.drive.maintain();
        assertThat(List.of(inFullSegment, inActiveSegment)).allMatch(this::isInAFile);

        pass();

        assertThat(List.of(inFullSegment, inActiveSegment)).noneMatch(this::isInAFile);
        assertThat(on.drive.status().wipedUntil()).isEqualTo(on.now);
        on.restart();
        on.assertReadable(kept);
        assertThat(on.drive.damageAtStart()).isEmpty();
    }

    @Test
    void passOfAnIdleDriveTouchesNeitherFilesNorTheIndex() {
        List<Shard> shards = fill(25);
        on.delete(List.of(shards.getFirst()));
        for (int round = 0; round < 3; round++) {
            pass();
            on.drive.maintain();
        }

        on.disk.failWithProbability(1);
        pass();
        assertThat(on.drive.status().wipedUntil()).isEqualTo(on.now);

        on.disk.failWithProbability(0);
        on.delete(List.of(shards.get(1)));
        pass();
        assertThat(isInAFile(shards.get(1))).isFalse();
    }

    @Test
    void copiesThatCompactionLeftInSpareAndReusedFilesAreWiped() {
        List<Shard> others = new ArrayList<>(fill(14));
        Shard first = on.sealed(1_000);
        others.addAll(fill(15));
        Shard second = on.sealed(1_000);
        others.addAll(fill(3));
        fill(3);
        on.delete(others);
        on.drive.maintain();
        on.drive.maintain();
        List<Shard> kept = fill(12);
        assertThat(on.disk.list())
                .as("one of two files is reused")
                .filteredOn(name -> name.startsWith("spare-"))
                .hasSize(1);
        on.delete(List.of(first, second));

        pass();

        assertThat(List.of(first, second)).noneMatch(this::isInAFile);
        assertThat(others).noneMatch(this::isInAFile);
        on.assertReadable(kept);
    }

    @Test
    void deletionCostsOneWriteOfItsSizeAlsoAcrossRestarts() throws IOException {
        Shard deleted = fill(20).get(5);
        on.delete(List.of(deleted));
        on.restart();
        long before = on.disk.writtenBytes();

        pass();
        pass();
        on.restart();
        pass();

        assertThat(isInAFile(deleted)).isFalse();
        assertThat(on.disk.writtenBytes() - before).isEqualTo(4_096);
    }

    @Test
    void deletionsDoNotBringThePassForward() {
        Shard deleted = fill(20).get(5);
        pass();
        on.delete(List.of(deleted));
        on.drive.wipe();
        assertThat(isInAFile(deleted)).isTrue();
    }

    @Test
    void deletionOnADriveThatWasEmptyIsWipedAfterARestart() throws IOException {
        on.delete(fill(60));
        on.drive.maintain();
        pass();
        on.restart();
        Shard deleted = fill(10).get(5);
        on.delete(List.of(deleted));
        on.restart();

        pass();

        assertThat(isInAFile(deleted)).isFalse();
    }

    @Test
    void quietDriveDoesNotGainAFileWithEachPass() {
        for (int i = 0; i < 10; i++) {
            on.sealed(1_000);
            on.delete(List.of(on.sealed(100)));
            pass();
            on.drive.maintain();
        }
        assertThat(on.disk.list())
                .filteredOn(name -> Segment.numberOf(name) > 0)
                .hasSize(1);
    }

    @Test
    void readOfARecordThatIsWipedMeanwhileReportsNoDamage() {
        Shard shard = fill(20).get(5);
        assertThatThrownBy(() -> on.drive.read(shard.id(), 0, 1, Urgency.CLIENT, size -> {
                    on.delete(List.of(shard));
                    pass();
                    return ByteBuffer.allocate(size);
                }))
                .isInstanceOf(StorageFailure.ShardNotFound.class);
        assertThat(on.drive.corrupt(1)).isEmpty();
    }

    @Test
    void segmentThatCannotBeOverwrittenIsCompacted() {
        Shard deleted = on.sealed(1_000);
        List<Shard> kept = fill(20);
        on.delete(List.of(deleted));
        on.disk.damageSector(Segment.nameOf(1), 128);

        pass();
        assertThat(on.drive.status().wipedUntil()).isBefore(on.now);
        on.drive.maintain();

        assertThat(isInAFile(deleted)).isFalse();
        assertThat(on.drive.failure()).isEmpty();
        on.assertReadable(kept);
    }

    @Test
    void shardSurvivesAStartAtWhichOneOfItsRecordsIsUnreadable() throws IOException {
        fill(3);
        Shard withoutFirstUnit = on.sealed(4_000, 4_000);
        Shard withoutSeal = on.sealed(4_000, 4_000);
        on.disk.damageSector(Segment.nameOf(1), 3 * 4_096 + 2_000);
        on.disk.damageSector(Segment.nameOf(1), 6 * 4_096 + 2_000);
        on.restart();
        pass();

        on.disk.healSectors(Segment.nameOf(1));
        on.restart();

        on.assertReadable(List.of(withoutFirstUnit, withoutSeal));
    }

    @Test
    void otherFileWithTheNameOfASegmentIsNotOverwritten() throws IOException {
        on.delete(List.of(fill(40).get(5)));
        on.disk.rename(Segment.nameOf(1), "moved");
        on.disk.rename(Segment.nameOf(2), Segment.nameOf(1));
        byte[] before = on.disk.content(Segment.nameOf(1));

        pass();

        assertThat(Arrays.mismatch(on.disk.content(Segment.nameOf(1)), before)).isNegative();
        assertThat(on.drive.status().wipedUntil()).isBefore(on.now);
    }

    @Test
    void runningDriveWipesFilesThatItWroteDirectly(@TempDir Path folder) throws IOException {
        var directory = new FileSystemDriveDirectory(
                folder, FileSystemDriveDirectory.DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace());
        var settings =
                new DriveSettings(1 << 20, 4 << 10, 1 << 20, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofMillis(10));
        Superblock superblock = on.drive.superblock();
        new SuperblockStore(directory).write(superblock);
        AtomicReference<Instant> now = new AtomicReference<>(on.now);
        Shards shards = new Shards(Seed.random());
        // So little is deleted that the segment is not compacted, however full the disk of this machine is.
        List<Shard> written = List.of(shards.shard(600_001), shards.shard(40_001), shards.shard(300_001));
        try (Drive drive = Drive.open(directory, superblock, settings, Duration.ofDays(1), now::get, Seed.random())) {
            written.forEach(shard -> Shards.write(drive, shard, false).join());
            drive.delete(List.of(written.get(1).id())).join();

            now.set(on.now.plus(WipeSchedule.INTERVAL));
            await().until(() -> drive.status().wipedUntil().equals(now.get()));

            String content = Files.readString(folder.resolve(Segment.nameOf(1)), StandardCharsets.ISO_8859_1);
            assertThat(written).map(shard -> shard.occursIn(content)).containsExactly(true, false, true);
            drive.scrub();
            assertThat(drive.corrupt(1)).isEmpty();
        }
    }

    /** Writes records of 4 KiB, of which a segment takes 15. */
    private List<Shard> fill(int count) {
        return Stream.generate(() -> on.sealed(4_000)).limit(count).toList();
    }

    private void pass() {
        on.now = on.now.plus(WipeSchedule.INTERVAL);
        while (on.drive.wipe()) {
            // Each call wipes one segment.
        }
    }

    private boolean isInAFile(Shard shard) {
        return shard.occursIn(on.disk.allContent());
    }
}
