package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A drive with some unreadable sectors. */
class ReadErrorClassifierTest {
    private static final int SEGMENT = 64 << 10;
    /** Large enough that a bad sector and its surrounding block are within one unit. */
    private static final int UNIT = 9_000;

    private static final long RECORD = RecordHeader.recordSize(UNIT);
    private static final int PER_SEGMENT = (int) ((SEGMENT - RecordHeader.SIZE) / RECORD);
    private static final DriveSettings SETTINGS =
            new DriveSettings(SEGMENT, 4 << 10, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1));

    private DriveOnFakeDisk fixture;

    @BeforeEach
    void open() throws IOException {
        fixture = new DriveOnFakeDisk(SETTINGS);
    }

    private List<Shard> sealed(int count) {
        List<Shard> shards = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            shards.add(fixture.sealed(UNIT));
        }
        return shards;
    }

    /** Returns the position of a record's payload in its segment. */
    private static long offsetOf(int record) {
        return RecordHeader.SIZE + record * RECORD + UNIT / 2;
    }

    private void damageSector(int record) {
        fixture.disk.damageSector(Segment.nameOf(1), offsetOf(record));
    }

    @Test
    void unreadableSectorLosesItsShardOnly() {
        List<Shard> shards = sealed(10);
        damageSector(3);
        Shard lost = shards.remove(3);

        assertThatThrownBy(() -> fixture.drive.read(lost.id(), 0))
                .isInstanceOf(ShardCorrupt.class)
                .hasMessageContaining("read failed: Input/output error");
        assertThat(fixture.drive.status().failure()).isEmpty();
        assertThat(fixture.drive.corrupt(10)).containsExactly(lost.id());
        assertThat(fixture.drive.missing(List.of(lost.id()))).containsExactly(lost.id());
        fixture.assertReadable(shards);
        fixture.assertReadable(sealed(1));
    }

    @Test
    void scrubReportsUnreadableSectors() {
        List<Shard> shards = sealed(30);
        damageSector(3);
        fixture.drive.scrub();

        assertThat(fixture.drive.status().scrubbed()).isEqualTo(fixture.now);
        assertThat(fixture.drive.status().failure()).isEmpty();
        assertThat(fixture.drive.corrupt(10)).containsExactly(shards.get(3).id());
    }

    @Test
    void compactionCopiesAllReadableRecords() throws IOException {
        List<Shard> shards = sealed(60);
        List<Shard> dead = List.copyOf(shards.subList(3, PER_SEGMENT));
        fixture.delete(dead);
        shards.removeAll(dead);
        damageSector(1);
        Shard lost = shards.remove(1);
        int rounds = 0;
        while (fixture.drive.maintain()) {
            assertThat(++rounds).as("rounds of compaction").isLessThan(20);
        }

        assertThat(fixture.drive.status().failure()).isEmpty();
        assertThat(fixture.drive.corrupt(10)).containsExactly(lost.id());
        assertThat(fixture.disk.list())
                .as("the segment with the unreadable record is kept")
                .contains(Segment.nameOf(1));
        fixture.assertReadable(shards);
        fixture.restart();
        fixture.assertReadable(shards);

        fixture.delete(List.of(lost));
        while (fixture.drive.maintain()) {
            assertThat(++rounds).as("rounds of compaction").isLessThan(40);
        }
        assertThat(fixture.disk.list()).doesNotContain(Segment.nameOf(1));
        fixture.restart();
        fixture.assertReadable(shards);
        assertThat(fixture.drive.contains(lost.id())).isFalse();
        dead.forEach(shard -> assertThat(fixture.drive.contains(shard.id())).isFalse());
    }

    @Test
    void unreadableDriveFails() {
        Shard shard = fixture.sealed(UNIT);
        fixture.disk.failWithProbability(1);
        assertThatThrownBy(() -> fixture.drive.read(shard.id(), 0)).isInstanceOf(DriveFailed.class);
        fixture.disk.failWithProbability(0);

        assertThat(fixture.drive.status().failure()).isPresent();
        assertThat(fixture.drive.corrupt(10)).isEmpty();
    }

    @Test
    void manyUnreadableSectorsFailTheDrive() {
        List<Shard> shards = sealed(ReadErrorClassifier.MAX_ERRORS + 1);
        damageAllSectors();
        readAll(shards.subList(0, ReadErrorClassifier.MAX_ERRORS / 2));
        fixture.now = fixture.now.plus(ReadErrorClassifier.PERIOD).plusSeconds(1);
        readAll(shards.subList(ReadErrorClassifier.MAX_ERRORS / 2, ReadErrorClassifier.MAX_ERRORS + 1));
        assertThat(fixture.drive.status().failure())
                .as("old errors are not counted")
                .isEmpty();

        readAll(shards);
        assertThat(fixture.drive.status().failure())
                .hasValueSatisfying(reason -> assertThat(reason).contains("more than 100 areas"));
    }

    private void damageAllSectors() {
        for (String name : fixture.disk.list()) {
            for (int at = 0; Segment.numberOf(name) > 0 && at < SEGMENT; at += 512) {
                fixture.disk.damageSector(name, at);
            }
        }
    }

    private void readAll(List<Shard> shards) {
        for (Shard shard : shards) {
            assertThatThrownBy(() -> fixture.drive.read(shard.id(), 0)).isInstanceOf(StorageFailure.class);
        }
    }

    @Test
    void driveWithUnreadableSectorsOpens() throws IOException {
        List<Shard> shards = sealed(100);
        // Damages the footer of the first segment, so that its records are scanned, and one of them. Also damages a
        // record of the last segment, which has no footer yet.
        fixture.disk.flipBit(Segment.nameOf(1), fixture.disk.content(Segment.nameOf(1)).length - 1);
        damageSector(3);
        int last = (shards.size() - 1) / PER_SEGMENT + 1;
        fixture.disk.damageSector(Segment.nameOf(last), offsetOf(0));
        fixture.restart();

        assertThat(fixture.drive.damageAtStart()).hasSize(2);
        Shard lastLost = shards.remove((last - 1) * PER_SEGMENT);
        Shard lost = shards.remove(3);
        assertThat(fixture.drive.missing(List.of(lost.id(), lastLost.id()))).containsExactly(lost.id(), lastLost.id());
        fixture.assertReadable(shards);
        fixture.assertReadable(sealed(20));
        fixture.restart();
        fixture.assertReadable(shards);
    }

    @Test
    void segmentWithDamagedHeaderIsRead() throws IOException {
        List<Shard> shards = sealed(40);
        fixture.disk.flipBit(Segment.nameOf(1), 40);
        fixture.disk.flipBit(Segment.nameOf(3), 40);
        fixture.restart();
        fixture.assertReadable(shards);

        fixture.disk.damageSector(Segment.nameOf(2), 0);
        fixture.rebuild();
        assertThat(fixture.drive.damageAtStart()).hasSize(3);
        Shard besideTheHeader = shards.remove(PER_SEGMENT);
        fixture.assertReadable(shards);
        assertThat(fixture.drive.missing(List.of(besideTheHeader.id()))).hasSize(1);
    }
}
