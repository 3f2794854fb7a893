package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.WipeSchedule;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A drive never makes damage worse: what is intact stays readable, and what is damaged may come back. */
class DamagedDriveTest {
    /** With its header, a unit has 4 KiB. A segment takes 15 of them. */
    private static final int UNIT = 4_032;

    private static final String FIRST = Segment.nameOf(1);

    private final DriveOnFakeDisk on;

    DamagedDriveTest() throws IOException {
        on = new DriveOnFakeDisk(
                new DriveSettings(64 << 10, 0, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1)));
    }

    /** The last unit contains the seal, and its loss looks like a crash during the upload. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2, 5})
    void flippedBitAndACrashCostOneUnitOfAShard(int damaged) throws IOException {
        Shard shard = shardOf(6);
        on.disk.flipBit(FIRST, payloadOf(damaged));

        for (int start = 0; start < 3; start++) {
            restart(start == 2);
            age(Duration.ofDays(30));

            assertThat(on.drive.missing(List.of(shard.id()))).containsExactly(shard.id());
            assertThat(on.drive.list(Optional.empty(), 9)).map(SealedShard::id).containsExactly(shard.id());
            assertThatThrownBy(() -> on.drive.read(shard.id(), damaged)).isInstanceOf(ShardCorrupt.class);
            IntStream.range(0, 6).filter(stripe -> stripe != damaged).forEach(stripe -> assertUnit(shard, stripe));
            assertThat(on.drive.status().warnings()).isEmpty();
        }

        on.delete(List.of(shard));
        age(Duration.ofDays(30));
        assertThat(on.drive.status().quarantined()).isZero();
        assertThat(on.disk.segmentBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void segmentThatIsAwayForOneStartCostsNothing(int away) throws IOException {
        List<Shard> garbage = on.fill(10, UNIT);
        Shard shard = shardOf(25);
        on.delete(garbage);
        on.disk.rename(Segment.nameOf(away), "away");
        on.restart();
        Shard meanwhile = shardOf(20);
        age(Duration.ofDays(30));
        assertThat(on.drive.missing(List.of(shard.id()))).containsExactly(shard.id());

        on.disk.rename("away", Segment.nameOf(away));
        on.restart();
        age(Duration.ofDays(30));

        assertThat(on.drive.missing(List.of(shard.id()))).isEmpty();
        on.assertReadable(List.of(shard, meanwhile));
    }

    @Test
    void onlySegmentOfADriveKeepsItsNameWhileItIsAway() throws IOException {
        Shard before = shardOf(1);
        on.disk.rename(FIRST, "away");
        on.restart();
        Shard meanwhile = shardOf(1);

        on.disk.rename("away", FIRST);
        on.restart();

        on.assertReadable(List.of(before, meanwhile));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reusedFileWithoutItsFirstSectorDoesNotReplayItsEarlierFooter(boolean rebuild) throws IOException {
        List<Shard> old = on.fill(15, UNIT);
        List<Shard> others = on.fill(1, UNIT);
        on.delete(old.subList(4, 15));
        on.drive.maintain();
        List<Shard> filler = on.fill(10, UNIT);
        Shard besideTheHeader = shardOf(1);
        List<Shard> inReusedFile = on.fill(5, UNIT);
        assertThat(new String(on.disk.content(Segment.nameOf(3)), StandardCharsets.ISO_8859_1))
                .as("the active file has the footer of its earlier use")
                .endsWith("ANVFOOTR");
        on.drive.checkpoint();
        on.disk.overwrite(Segment.nameOf(3), 0, new byte[512]);

        restart(rebuild);
        age(Duration.ofDays(30));

        List.of(old.subList(0, 4), others, filler, inReusedFile).forEach(on::assertReadable);
        assertThat(old.subList(4, 15)).noneMatch(shard -> on.drive.contains(shard.id()));
        assertThat(on.drive.missing(List.of(besideTheHeader.id()))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 64 << 10})
    void zerosOfAPartialCopyCanBeFilledInLater(int bytes) throws IOException {
        List<Shard> shards = on.fill(20, UNIT);
        byte[] intact = on.disk.content(FIRST);
        on.disk.overwrite(FIRST, 0, new byte[Math.min(bytes, intact.length)]);
        on.rebuild();
        age(Duration.ofDays(6));
        assertThat(on.drive.contains(shards.getFirst().id())).isFalse();

        on.disk.overwrite(FIRST, 0, intact);
        on.restart();

        on.assertReadable(shards);
    }

    /** No later record proves that the last commit was durable, so its damage looks like a torn write. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void damagedRecordOfTheLastCommitIsNotErased(int damaged) throws IOException {
        Shard shard = shardOf(3);
        byte[] intact = on.disk.content(FIRST);
        on.disk.flipBit(FIRST, payloadOf(damaged));
        byte[] before = on.disk.content(FIRST);

        on.restart();
        age(Duration.ofDays(30));

        assertThat(on.disk.content(FIRST)).startsWith(before);
        on.disk.overwrite(FIRST, 0, intact);
        on.restart();
        on.assertReadable(List.of(shard));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "100, false", "3000, false", "0, true"})
    void betterCopyOfTheLastSegmentIsUsed(int remainingBytesOfLastRecord, boolean rebuildsMeanwhile)
            throws IOException {
        List<Shard> shards = on.fill(3, UNIT);
        on.drive.close();
        byte[] intact = on.disk.content(FIRST);
        try (DriveFile file = on.disk.open(FIRST)) {
            file.truncate(RecordHeader.SIZE + 2 * 4_096 + remainingBytesOfLastRecord);
        }
        on.restart();
        Shard meanwhile = shardOf(20);
        restart(rebuildsMeanwhile);
        age(Duration.ofDays(6));
        on.drive.close();

        on.disk.overwrite(FIRST, 0, intact);
        on.restart();

        on.assertReadable(shards);
        on.assertReadable(List.of(meanwhile));
    }

    @ParameterizedTest
    @ValueSource(ints = {RecordHeader.SIZE + 10, 2_000})
    void originalOfADamagedCopyIsUsedWhenItIsPutBack(int damagedByte) throws IOException {
        List<Shard> shards = on.fill(15, UNIT);
        on.restart();
        byte[] original = on.disk.content(FIRST);
        on.delete(shards.subList(1, 15));
        age(Duration.ofDays(1));
        Shard later = shardOf(20);
        on.drive.close();
        List<String> names = new ArrayList<>();
        on.disk.forEachName(names::add);
        assertThat(names).doesNotContain(FIRST);
        flipBitOfUnit(names, shards.getFirst(), damagedByte);
        try (DriveFile file = on.disk.create(FIRST)) {
            file.write(0, ByteBuffer.wrap(original));
            file.sync();
        }

        for (int start = 0; start < 3; start++) {
            restart(start == 1);
            age(Duration.ofDays(30));
            on.assertReadable(List.of(shards.getFirst(), later));
        }
    }

    /** @param position counted as if the record were the first of its segment */
    private void flipBitOfUnit(List<String> files, Shard shard, int position) {
        String unit = new String(shard.units().getFirst(), StandardCharsets.ISO_8859_1);
        int flipped = 0;
        for (String name : files) {
            int payload = new String(on.disk.content(name), StandardCharsets.ISO_8859_1).indexOf(unit);
            if (payload >= 0) {
                on.disk.flipBit(name, payload - 2L * RecordHeader.SIZE + position);
                flipped++;
            }
        }
        assertThat(flipped).isOne();
    }

    @Test
    void truncatedFileThatIsCompletedLaterIsNotDropped() throws IOException {
        List<Shard> shards = on.fill(20, UNIT);
        byte[] intact = on.disk.content(FIRST);
        try (DriveFile file = on.disk.open(FIRST)) {
            file.truncate(RecordHeader.SIZE + 5 * 4_096);
        }
        on.rebuild();
        on.disk.overwrite(FIRST, 0, intact);
        on.delete(shards.subList(0, 5));

        assertThatThrownBy(on::settle).isInstanceOf(DriveFailed.class).hasMessageContaining("not in the index");

        on.restart();
        on.settle();
        on.assertReadable(shards.subList(5, 20));
    }

    @Test
    void badSectorCausesNoRebuildsAndItsWeekCountsAcrossRestarts() throws IOException {
        List<Shard> shards = on.fill(10, UNIT);
        on.disk.damageSector(FIRST, payloadOf(9));
        on.restart();
        on.delete(shards.subList(0, 3));

        for (int day = 1; day <= 8; day++) {
            age(Duration.ofDays(1).minusMinutes(1));
            assertThat(on.disk.list().contains(FIRST)).as("held on day %d", day).isEqualTo(day < 8);
            on.drive.close();
            on.restart();
            assertThat(on.drive.rebuildReason()).isEmpty();
        }

        on.assertReadable(shards.subList(3, 8));
    }

    @Test
    void segmentIsHeldUntilTheIncompleteShardsOfTheDriveAreDeleted() throws IOException {
        Shard shard = shardOf(6);
        Shard later = shardOf(1);
        byte[] intact = on.disk.content(FIRST);
        on.disk.flipBit(FIRST, payloadOf(2));
        on.restart();
        age(Duration.ofDays(30));
        assertThat(on.drive.status().wipedUntil()).isBefore(on.now.minus(Duration.ofDays(30)));

        on.disk.overwrite(FIRST, payloadOf(2), Arrays.copyOfRange(intact, payloadOf(2), payloadOf(2) + 1));
        on.restart();

        on.assertReadable(List.of(shard, later));
    }

    @Test
    void fileWithoutAReadableRecordIsRemovedAfterAWeek() throws IOException {
        on.fill(20, UNIT);
        on.disk.overwrite(FIRST, 0, new byte[on.disk.content(FIRST).length]);
        on.rebuild();
        assertThat(on.drive.damageAtStart()).containsExactly(FIRST + " has no readable record");

        age(Duration.ofDays(8));

        assertThat(on.disk.list()).doesNotContain(FIRST);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void scrubRescuesASegmentThatWasDeletedWhileItWasOpen(int deleted) throws IOException {
        List<Shard> shards = on.fill(20, UNIT);
        on.disk.delete(Segment.nameOf(deleted));

        on.drive.scrub();
        on.settle();

        assertThat(on.drive.status().corruptions()).isOne();
        on.restart();
        on.assertReadable(shards);
    }

    @Test
    void uncachedReadFindsDamageBelowThePageCache() {
        Shard shard = shardOf(2);
        on.disk.flipBitBelowTheCache(FIRST, payloadOf(1));
        on.assertReadable(List.of(shard));

        assertThat(on.drive.readUncached(shard.id(), 0, ByteBuffer::allocate).buffer())
                .isEqualTo(ByteBuffer.wrap(shard.units().getFirst()));
        assertThatThrownBy(() -> on.drive.readUncached(shard.id(), 1, ByteBuffer::allocate))
                .isInstanceOf(ShardCorrupt.class);
    }

    @Test
    void cleanStopLeavesNoIncompleteShard() throws IOException {
        Shard shard = new Shards(Seed.random()).shard(UNIT);
        on.drive.append(shard.id(), UnitData.of(0, ByteBuffer.wrap(shard.units().getFirst())));

        on.drive.close();
        on.rebuild();

        assertThat(on.drive.status().shards()).isZero();
    }

    private Shard shardOf(int units) {
        return on.sealed(IntStream.generate(() -> UNIT).limit(units).toArray());
    }

    private static int payloadOf(int record) {
        return record * 4_096 + 2_000;
    }

    private void restart(boolean rebuild) throws IOException {
        if (rebuild) {
            on.disk.index().discard();
        }
        on.restart();
    }

    /** Gives compaction and the wiper every chance to erase something. */
    private void age(Duration time) {
        on.settle();
        on.now = on.now.plus(time).minus(WipeSchedule.INTERVAL);
        on.settle();
        on.now = on.now.plus(WipeSchedule.INTERVAL);
        on.settle();
    }

    private void assertUnit(Shard shard, int stripe) {
        assertThat(on.drive.read(shard.id(), stripe).buffer())
                .isEqualTo(ByteBuffer.wrap(shard.units().get(stripe)));
    }
}
