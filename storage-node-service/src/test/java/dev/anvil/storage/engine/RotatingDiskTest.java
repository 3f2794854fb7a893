package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.storage.engine.disk.RunBuffers;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Counts seeks on one of six disks. With 4+2, an object needs four times the seeks of one of its shards. */
@Timeout(120)
final class RotatingDiskTest {
    private static final int UNIT = RunBuffers.BYTES;
    private static final int MEMORY = 18 << 20;

    /** A run of 2 MiB is what 32 seeks for an object of 64 MiB amount to. */
    private static final int UNITS_PER_SEEK = 8;

    private final RunBuffers buffers = new RunBuffers(MEMORY);
    private final DriveOnFakeDisk on = new DriveOnFakeDisk(DriveSettings.DEFAULTS, buffers);
    private final DiskHead head = on.disk.head();
    private final Shards shards = new Shards(new SplittableRandom(1));

    RotatingDiskTest() throws IOException {}

    @AfterEach
    void allBuffersAreReturned() {
        on.drive.runsWritten().join();
        assertThat(buffers.usedBytes()).isZero();
    }

    @Test
    void eightUploadsAreWrittenSequentiallyAndReadInLongRuns() {
        List<ShardId> uploaded = upload(8, 30, UNIT);
        assertThat(head.seeks).as("seeks of the writes").isLessThan(10);

        assertThat(seeksToRead(uploaded)).isLessThanOrEqualTo(8 * 30 / UNITS_PER_SEEK);
        assertThat(on.drive.maintain()).as("a compaction is needed").isFalse();
    }

    @Test
    void shardOfALargeObjectNeedsTwoSeeksAndThreeInACrowd() {
        List<ShardId> shard = upload(1, 64, UNIT);
        for (int reader = 1; reader <= 13; reader++) {
            assertThat(seeksToRead(shard)).isEqualTo(reader <= 12 ? 2 : 3);
        }
    }

    /** Encryption adds a ninth unit to a part. */
    @Test
    void shardOfAPartOrOfFourMebibytesNeedsOneSeek() {
        for (int units : List.of(4, 8, 9)) {
            assertThat(seeksToRead(upload(6, units, UNIT))).isEqualTo(6);
        }
    }

    @Test
    void compactionKeepsRunsWhole() {
        List<ShardId> uploaded = upload(5, 16, UNIT);
        var _ = on.drive.delete(uploaded.subList(0, 3));
        on.settle();
        on.settle();

        assertThat(on.drive.status().garbageBytes()).isLessThan(UNIT);
        assertThat(seeksToRead(uploaded.subList(3, 5))).isEqualTo(2);
    }

    @Test
    void compactionSortsSlowUploadsOnce() throws IOException {
        List<ShardId> uploaded = upload(40, 10, UNIT / 8);
        assertThat(seeksToRead(uploaded)).isEqualTo(400);
        on.drive.checkpoint();
        on.restart();
        on.disk.capacity(DriveSettings.DEFAULTS.reserveBytes() + 2 * on.disk.segmentBytes());
        assertThat(on.drive.maintain()).as("a nearly full drive sorts").isFalse();
        on.disk.capacity(1L << 40);
        head.reset();

        assertThat(on.drive.maintain()).isTrue();

        assertThat(head.seeks).as("seeks of the compaction").isLessThan(20);
        assertThat(seeksToRead(uploaded)).isEqualTo(40);
        on.restart();
        assertThat(on.drive.maintain()).isFalse();
    }

    @Test
    void slowReaderGetsShortWindowsWithoutAnOpenCall() {
        ShardId shard = upload(1, 65, UNIT).getFirst();
        head.reset();
        for (int stripe = 0; stripe < 65; stripe++) {
            on.now = on.now.plusSeconds(10);
            read(shard, stripe, stripe + 1, Urgency.CLIENT);
            assertThat(head.readBytes).isLessThan((stripe + 12L) * UNIT);
        }
        assertThat(head.seeks).isEqualTo(1 + 64 / UNITS_PER_SEEK);
    }

    @Test
    void rangeIsNotReadBeyondItsEnd() {
        ShardId shard = upload(1, 20, UNIT).getFirst();
        head.reset();
        for (int stripe = 5; stripe < 9; stripe++) {
            read(shard, stripe, 9, Urgency.CLIENT);
        }
        assertThat(head.seeks).isOne();
        assertThat(head.readBytes).isLessThan(5L * UNIT);
    }

    @Test
    void rebuildReadsNeighbouringShardsTogether() {
        List<ShardId> uploaded = upload(200, 1, UNIT / 4);
        head.reset();
        read(uploaded.getFirst(), 0, 1, Urgency.REPAIR);
        assertThat(head.readBytes).as("bytes for a single repair").isLessThan(UNIT);

        uploaded.forEach(shard -> read(shard, 0, 1, Urgency.REPAIR));

        assertThat(head.seeks).isLessThanOrEqualTo(4);
    }

    @Test
    void smallShardsShareOneFlushAndRarelySeek() {
        on.fill(200, 4096);
        head.reset();
        for (int round = 0; round < 10; round++) {
            upload(16, 1, 4096);
        }
        assertThat(head.flushes).isEqualTo(10);
        assertThat(head.seeks).isLessThanOrEqualTo(3);
    }

    @Test
    void shortEndsOfLongShardsAreNotPrecededByZeros() {
        on.sealed(100);
        head.reset();

        for (int i = 0; i < 20; i++) {
            ShardId shard = shards.id();
            on.drive.append(shard, unit(shard, 0, UNIT));
            commit(List.of(on.drive.appendLast(shard, unit(shard, 1, UNIT / 3), UNIT + UNIT / 3)));
        }

        assertThat(head.seeks).isOne();
    }

    @Test
    void pausedUploadHoldsNoMemoryAndContinues() {
        ShardId shard = shards.id();
        on.drive.append(shard, unit(shard, 0, UNIT));
        assertThat(buffers.usedBytes()).isEqualTo(UNIT);

        pause();

        assertThat(buffers.usedBytes()).isZero();
        commit(List.of(on.drive.appendLast(shard, unit(shard, 1, 100), UNIT + 100)));
        assertThat(seeksToRead(List.of(shard))).isOne();
    }

    @Test
    void abortedAndDeletedUploadsLeaveNothing() {
        List<ShardId> two = List.of(shards.id(), shards.id());
        for (ShardId shard : two) {
            for (int stripe = 0; stripe < 34; stripe++) {
                on.drive.append(shard, unit(shard, stripe, UNIT));
            }
        }
        on.drive.abort(two.getLast());
        var _ = on.drive.delete(List.of(two.getFirst()));
        on.drive.runsWritten().join();
        on.drive.maintain();

        assertThat(on.disk.segmentBytes()).isZero();
        two.forEach(shard -> assertThatThrownBy(() -> on.drive.seal(shard, 34, 34L * UNIT))
                .isInstanceOf(StorageFailure.ShardNotOpen.class));
    }

    @Test
    void failureOfARunReachesTheNextUnitOrTheSeal() {
        ShardId continued = shards.id();
        ShardId sealed = shards.id();
        on.disk.capacity(1 << 20);
        on.drive.append(continued, unit(continued, 0, UNIT));
        pause();
        on.drive.append(sealed, unit(sealed, 0, UNIT));

        assertThatThrownBy(() -> on.drive.append(continued, unit(continued, 1, UNIT)))
                .isInstanceOf(StorageFailure.DriveFull.class);
        assertThatThrownBy(on.drive.seal(sealed, 1, UNIT)::join).hasCauseInstanceOf(StorageFailure.DriveFull.class);
    }

    @Test
    void uploadsWaitForABlockedDiskWithinTheirMemory() {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        on.disk.afterWrite(answer::join);
        CompletableFuture<List<ShardId>> uploaded =
                CompletableFuture.supplyAsync(() -> upload(2, 40, UNIT), Thread::startVirtualThread);
        await().until(() -> buffers.usedBytes() == MEMORY);

        answer.complete(null);

        assertThat(seeksToRead(uploaded.join())).isLessThanOrEqualTo(2 * 40 / UNITS_PER_SEEK);
    }

    @Test
    void sealWaitsForTheRunsBehindItAndSharesTheirFlush() {
        on.sealed(100);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        List<ShardId> ids = Stream.generate(shards::id).limit(4).toList();
        ids.forEach(shard -> on.drive.append(shard, unit(shard, 0, UNIT)));
        on.disk.afterWrite(answer::join);
        List<CompletableFuture<Void>> seals =
                ids.stream().map(shard -> on.drive.seal(shard, 1, UNIT)).toList();
        answer.complete(null);
        commit(seals);

        byte[] log = on.disk.content(Segment.nameOf(1));
        int firstSeal = (int) on.drive.status().usedBytes() - ids.size() * RecordHeader.SIZE;
        assertThat(RecordHeader.decode(
                        ByteBuffer.wrap(log).position(firstSeal), RecordHeader.saltOf(ByteBuffer.wrap(log)), firstSeal))
                .as("the seals are the last records")
                .isEqualTo(RecordHeader.of(RecordType.SEAL, ids.getFirst(), 1).withTotal(UNIT));
    }

    @Test
    void closedDriveReturnsTheBuffersOfItsUploads() throws IOException {
        ShardId shard = shards.id();
        on.drive.append(shard, unit(shard, 0, UNIT));

        on.drive.close();

        assertThat(buffers.usedBytes()).isZero();
    }

    private void pause() {
        on.now = on.now.plus(RunWriter.MAX_PAUSE).plusSeconds(1);
        on.drive.maintain();
        on.drive.runsWritten().join();
    }

    /** The units of the shards arrive in turn, as those of concurrent uploads or repairs do. */
    private List<ShardId> upload(int count, int units, int unitBytes) {
        List<ShardId> ids = Stream.generate(shards::id).limit(count).toList();
        for (int stripe = 0; stripe < units - 1; stripe++) {
            for (ShardId shard : ids) {
                on.drive.append(shard, unit(shard, stripe, unitBytes));
                assertThat(buffers.usedBytes()).isLessThanOrEqualTo(unitBytes < UNIT ? 0 : MEMORY);
            }
        }
        commit(ids.stream()
                .map(shard -> on.drive.appendLast(shard, unit(shard, units - 1, unitBytes), (long) units * unitBytes))
                .toList());
        return ids;
    }

    private void commit(List<CompletableFuture<Void>> seals) {
        on.drive.runsWritten().join();
        assertThat(seals).as("seals before the flush").noneMatch(CompletableFuture::isDone);
        on.drive.commit();
        seals.forEach(CompletableFuture::join);
    }

    private static UnitData unit(ShardId shard, int stripe, int length) {
        return UnitData.of(stripe, ByteBuffer.allocate(length).putInt(0, shard.hashCode() + stripe));
    }

    /** Reads each shard with a cold cache, while other readers take the head away after each unit. */
    private int seeksToRead(List<ShardId> ids) {
        int seeks = 0;
        for (ShardId shard : ids) {
            head.reset();
            int units = on.drive.units(shard);
            for (int stripe = 0; stripe < units; stripe++) {
                read(shard, stripe, units, Urgency.CLIENT);
            }
            seeks += head.seeks;
        }
        return seeks;
    }

    private void read(ShardId shard, int stripe, int end, Urgency urgency) {
        UnitData unit = on.drive.read(shard, stripe, end, urgency, ByteBuffer::allocate);
        assertThat(unit.buffer().getInt(0)).isEqualTo(shard.hashCode() + stripe);
        head.moveAway();
    }
}
