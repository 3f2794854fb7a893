package dev.anvil.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.anvil.blob.FakeDrives.Trouble;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardPlacement;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
final class BlobIoTest extends OnFakeDrives {
    @ParameterizedTest
    @ValueSource(
            ints = {
                0,
                1,
                2,
                3,
                5,
                SMALL - 1,
                SMALL,
                SMALL + 1,
                UNIT - 1,
                UNIT,
                UNIT + 1,
                4 * UNIT - 1,
                4 * UNIT,
                4 * UNIT + 1,
                8 * UNIT - 1,
                8 * UNIT,
                8 * UNIT + 1,
                20 * UNIT + 3,
                100 * UNIT + 777
            })
    void anyRangeOfABlobCanBeRead(int length) throws IOException {
        for (RedundancyScheme scheme : List.of(
                RedundancyScheme.copies(1),
                RedundancyScheme.copies(3),
                new RedundancyScheme(2, 2),
                FOUR_TWO,
                new RedundancyScheme(8, 4))) {
            byte[] body = bytes(length);
            BlobLayout blob = write(scheme, drives.add(scheme.shards()), body);
            assertThat(blob.length()).isEqualTo(length);
            assertThat(blob.missingSlots()).isEmpty();
            assertThat(blob.scheme())
                    .isEqualTo(length <= SMALL ? scheme.asCopies() : length <= UNIT + 16 ? scheme.narrowed() : scheme);
            assertThat(read(blob, ByteRange.whole(length))).isEqualTo(body);
            for (int i = 0; i < 30; i++) {
                int from = random.nextInt(length + 1);
                int count = random.nextInt(length - from + 1);
                assertThat(read(blob, new ByteRange(from, count)))
                        .isEqualTo(Arrays.copyOfRange(body, from, from + count));
            }
        }
        assertThat(damages).isEmpty();
        assertThat(drives.openShards()).isZero();
    }

    /** One request can write several small blobs at once, within the memory of one large upload. */
    @Test
    void smallStripesAreReadUnitByUnit() throws IOException {
        for (int length : new int[] {SMALL, UNIT - 1, UNIT, 9 * UNIT + 17}) {
            byte[] body = bytes(length);
            BlobLayout blob = io.writer()
                    .write(
                            BlobId.create(CLOCK.instant()),
                            FOUR_TWO,
                            drives.add(6),
                            1,
                            UNIT,
                            new ByteArrayInputStream(body));
            assertThat(blob.unitBytes()).isEqualTo(UNIT / 4);

            for (int singleUnits : new int[] {3, 100}) {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                io.reader().read(blob, new ByteRange(5, length - 5), singleUnits, BlobSink.to(out), damages::add);
                assertThat(out.toByteArray()).isEqualTo(Arrays.copyOfRange(body, 5, length));
            }
        }
    }

    @Test
    void smallBlobNeedsNoBufferForAStripe() throws IOException {
        write(FOUR_TWO, drives.add(6), bytes(SMALL));

        assertThat(buffers.keptBytes()).isLessThanOrEqualTo(UNIT);
    }

    @Test
    void writeWithASmallerSchemeUsesNewShardIds() throws IOException {
        List<DriveId> full = drives.add(60);
        full.forEach(drive -> drives.get(drive).trouble = FakeDrives.Trouble.FULL);
        List<DriveId> all = new ArrayList<>(full);
        all.addAll(drives.add(4));
        byte[] body = new byte[2 * UNIT];
        random.nextBytes(body);
        BlobLayout blob = write(FOUR_TWO, all, body);
        assertThat(blob.shards()).hasSize(4);
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
    }

    @Test
    void blobDoesNotDependOnTheSizesOfTheReads() throws IOException {
        byte[] body = bytes(9 * UNIT + 5);
        InputStream pieces = new SequenceInputStream(
                new ByteArrayInputStream(body, 0, 7), new ByteArrayInputStream(body, 7, body.length - 7));
        BlobLayout blob = io.writer().write(BlobId.create(CLOCK.instant()), FOUR_TWO, drives.add(6), pieces);
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
    }

    @Test
    void readsWithAnyTwoDrivesLost() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(10 * UNIT + 77);
        BlobLayout blob = write(FOUR_TWO, six, body);
        for (int a = 0; a < 6; a++) {
            for (int b = a + 1; b < 6; b++) {
                drives.get(six.get(a)).trouble = Trouble.DEAD;
                drives.get(six.get(b)).trouble = Trouble.DEAD;
                assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
                assertThat(read(blob, new ByteRange(5 * UNIT + 3, 100)))
                        .isEqualTo(Arrays.copyOfRange(body, 5 * UNIT + 3, 5 * UNIT + 103));
                drives.get(six.get(a)).trouble = Trouble.NONE;
                drives.get(six.get(b)).trouble = Trouble.NONE;
            }
        }
    }

    @Test
    void drivesThatRecoverAreReadAgain() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(10 * 4 * UNIT);
        BlobLayout blob = write(FOUR_TWO, six, body);
        drives.get(six.get(0)).failsOnceAt = 2;
        drives.get(six.get(1)).failsOnceAt = 5;
        drives.get(six.get(2)).failsOnceAt = 8;
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(damages).extracting(ShardDamage::slot).containsExactly(0, 1, 2);
    }

    @Test
    void threeLostDrivesFailImmediately() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(10 * UNIT);
        BlobLayout blob = write(FOUR_TWO, six, body);
        List.of(0, 2, 5).forEach(i -> drives.get(six.get(i)).sealed.clear());
        TooFewShardsException failure =
                catchThrowableOfType(TooFewShardsException.class, () -> read(blob, ByteRange.whole(body.length)));
        assertThat(failure.damages()).extracting(ShardDamage::slot).containsExactlyInAnyOrder(0, 2, 5);
        assertThat(failure.damages()).allMatch(ShardDamage::isLoss);
        assertThat(damages).hasSize(3);
    }

    @Test
    void corruptShardIsReplacedDuringTheReadAndReportedOnce() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(40 * UNIT + 1);
        BlobLayout blob = write(FOUR_TWO, six, body);
        drives.get(six.get(1)).trouble = Trouble.CORRUPT;
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(damages).hasSize(1);
        assertThat(damages.getFirst().slot()).isEqualTo(1);
        assertThat(damages.getFirst().failure()).isEqualTo(ShardFailure.CORRUPT);
        assertThat(damages.getFirst().shard()).isEqualTo(blob.shards().get(1));
    }

    @Test
    void shardWithWrongLengthCountsAsCorrupt() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(4 * UNIT);
        BlobLayout blob = write(FOUR_TWO, six, body);
        drives.get(six.get(0)).sealed.replaceAll((_, _) -> List.of(new byte[UNIT - 1]));
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(damages).extracting(ShardDamage::failure).containsExactly(ShardFailure.CORRUPT);
    }

    @Test
    void unresponsiveDriveIsReplacedByParityAndAvoidedForAWhile() throws IOException {
        io = hedgingAfter(Duration.ofSeconds(1));
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(40 * UNIT);
        BlobLayout blob = write(FOUR_TWO, six, body);
        drives.get(six.get(2)).trouble = Trouble.SILENT;
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(drives.get(six.get(2)).reads).isEqualTo(1);
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(drives.get(six.get(2)).reads).isEqualTo(1);
        assertThat(damages).isEmpty();
    }

    @RunsIn(Level.CI)
    @Test
    void readFailsAfterTheTimeoutIfTooManyDrivesAreUnresponsive() throws IOException {
        io = hedgingAfter(Duration.ofMillis(100));
        List<DriveId> two = drives.add(2);
        byte[] body = bytes(100);
        BlobLayout blob = write(RedundancyScheme.copies(2), two, body);
        two.forEach(drive -> drives.get(drive).trouble = Trouble.SILENT);
        assertThatThrownBy(() -> read(blob, ByteRange.whole(100))).isInstanceOf(TooFewShardsException.class);
        assertThat(damages).extracting(ShardDamage::failure).containsOnly(ShardFailure.UNREACHABLE);
    }

    @Test
    void absentDrivesHaveAShorterTimeout() throws IOException {
        io = hedgingAfter(Duration.ofMillis(100));
        List<DriveId> two = drives.add(2);
        BlobLayout blob = write(RedundancyScheme.copies(2), two, bytes(100));
        two.forEach(drive -> drives.get(drive).trouble = Trouble.SILENT);
        two.forEach(drive -> drives.get(drive).promising = false);
        assertThat(timeToFail(blob)).isLessThan(READ_TIMEOUT.dividedBy(2));
    }

    @Test
    void waitingReadEndsWhenItsDrivesBecomeAbsent() throws Exception {
        io = hedgingAfter(Duration.ofMillis(100));
        List<DriveId> six = drives.add(6);
        BlobLayout blob = write(FOUR_TWO, six, bytes(10 * UNIT));
        List<DriveId> gone = six.subList(1, 4);
        gone.forEach(drive -> drives.get(drive).trouble = Trouble.SILENT);
        Thread membership = Thread.startVirtualThread(() -> {
            await().until(() -> gone.stream().allMatch(drive -> drives.get(drive).reads > 0));
            gone.forEach(drive -> drives.get(drive).promising = false);
        });
        assertThat(timeToFail(blob)).isLessThan(READ_TIMEOUT.dividedBy(2));
        membership.join();
        assertThat(damages).hasSize(3).extracting(ShardDamage::failure).containsOnly(ShardFailure.UNREACHABLE);
    }

    @Test
    void drivesReportedAsAbsentAreReadIfNoOthersRemain() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(10 * UNIT);
        BlobLayout blob = write(FOUR_TWO, six, body);
        six.forEach(drive -> drives.get(drive).promising = false);
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(damages).isEmpty();
    }

    private Duration timeToFail(BlobLayout blob) {
        long began = System.nanoTime();
        assertThatThrownBy(() -> read(blob, ByteRange.whole(blob.length()))).isInstanceOf(TooFewShardsException.class);
        return Duration.ofNanos(System.nanoTime() - began);
    }

    @Test
    void unhealthyDrivesAreUsedLast() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(8 * UNIT);
        BlobLayout blob = write(FOUR_TWO, six, body);
        drives.get(six.get(0)).promising = false;
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(drives.get(six.get(0)).reads).isZero();
    }

    @Test
    void smallRangeReadsOnlyTheUnitsThatItTouches() throws IOException {
        List<DriveId> six = drives.add(6);
        BlobLayout blob = write(FOUR_TWO, six, bytes(40 * UNIT));
        read(blob, new ByteRange(4 * UNIT * 3 + UNIT + 5, 10));
        assertThat(six.stream().map(drive -> drives.get(drive).reads)).containsExactly(0, 1, 0, 0, 0, 0);
    }

    @Test
    void smallObjectIsReadWithOneCallAndFallsBackToAnotherCopy() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(SMALL);
        BlobLayout blob = write(FOUR_TWO, six, body);
        assertThat(blob.shards()).hasSize(3);
        assertThat(read(blob, ByteRange.whole(SMALL))).isEqualTo(body);
        DriveId requested = six.stream()
                .filter(drive -> drives.get(drive).reads == 1)
                .findFirst()
                .orElseThrow();
        assertThat(six.stream().mapToInt(drive -> drives.get(drive).reads).sum())
                .isEqualTo(1);
        drives.get(requested).sealed.clear();
        assertThat(read(blob, ByteRange.whole(SMALL))).isEqualTo(body);
        assertThat(damages).extracting(ShardDamage::failure).containsExactly(ShardFailure.SHARD_UNKNOWN);
    }

    @Test
    void driveSendsNoMoreUnitsThanRequested() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(200 * UNIT);
        BlobLayout blob = write(FOUR_TWO, six, body);
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(six)
                .allSatisfy(drive -> assertThat(drives.get(drive).largestCredit).isLessThanOrEqualTo(2));
    }

    /** With time that grows with the square of the number of drives, this would take minutes. */
    @Test
    @Timeout(60)
    void writeOrdersManyDrivesQuickly() throws IOException {
        List<DriveId> many = drives.add(200_000);
        many.subList(0, 100).forEach(drive -> drives.get(drive).promising = false);
        BlobLayout blob = write(FOUR_TWO, many, bytes(4 * UNIT));
        assertThat(blob.shards().values())
                .extracting(ShardPlacement::drive)
                .containsExactlyInAnyOrderElementsOf(many.subList(100, 106));
    }

    @Test
    void writeSucceedsWithAQuorumOfDrives() throws IOException {
        BlobLayout blob = write(new RedundancyScheme(8, 4), drives.add(11), bytes(9 * UNIT));
        assertThat(blob.missingSlots()).containsExactly(11);
        assertThatThrownBy(() -> write(FOUR_TWO, drives.add(1), bytes(9 * UNIT)))
                .isInstanceOf(TooFewDrivesException.class)
                .hasMessageContaining("needs 5 durable shards");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 2 * UNIT, 4 * UNIT, 30 * UNIT})
    void driveThatFailsBeforeItsFirstByteIsReplaced(int length) throws IOException {
        List<DriveId> eight = drives.add(8);
        drives.get(eight.get(0)).trouble = Trouble.DEAD;
        drives.get(eight.get(2)).trouble = Trouble.DEAD;
        byte[] body = bytes(length);
        BlobLayout blob = write(FOUR_TWO, eight, body);
        assertThat(blob.missingSlots()).isEmpty();
        assertThat(blob.shards().values().stream().map(ShardPlacement::drive).distinct())
                .hasSize(blob.scheme().shards())
                .doesNotContain(eight.get(0), eight.get(2));
        assertThat(read(blob, ByteRange.whole(length))).isEqualTo(body);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 2 * UNIT, 4 * UNIT})
    void shardRefusedDuringTheFirstStripeGoesToAnotherDrive(int length) throws IOException {
        List<DriveId> seven = drives.add(7);
        drives.get(seven.get(1)).trouble = Trouble.FULL;
        byte[] body = bytes(length);
        BlobLayout blob = write(FOUR_TWO, seven, body);
        assertThat(blob.missingSlots()).isEmpty();
        assertThat(read(blob, ByteRange.whole(length))).isEqualTo(body);
        assertThat(drives.openShards()).isZero();
    }

    @Test
    void shardsOfSlowDrivesGoToUnusedNodes() throws IOException {
        List<DriveId> eight = drives.add(8);
        eight.forEach(drive -> drives.get(drive).node = eight.indexOf(drive));
        eight.subList(0, 2).forEach(drive -> drives.get(drive).trouble = Trouble.SILENT);

        assertThat(write(FOUR_TWO, eight, bytes(3 * UNIT)).shards()).hasSize(6);
    }

    @Test
    void shardsOfSlowDrivesStayInTheirNode() throws IOException {
        List<DriveId> twelve = drives.add(12);
        for (int i = 0; i < twelve.size(); i++) {
            drives.get(twelve.get(i)).node = i % 3;
        }
        drives.get(twelve.get(2)).trouble = Trouble.SILENT;
        drives.get(twelve.get(5)).trouble = Trouble.SILENT;

        BlobLayout blob = write(FOUR_TWO, twelve, bytes(3 * UNIT));

        assertThat(blob.shards().values())
                .extracting(shard -> drives.get(shard.drive()).node)
                .containsExactlyInAnyOrder(0, 0, 1, 1, 2, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, SMALL, 3 * UNIT})
    void smallBlobIsWrittenWithFullParityWhileTwoDrivesHang(int length) throws IOException {
        List<DriveId> six = drives.add(6);
        drives.get(six.get(0)).trouble = Trouble.SILENT;
        drives.get(six.get(2)).trouble = Trouble.SILENT;
        byte[] body = bytes(length);
        BlobLayout blob = write(FOUR_TWO, six, body);
        assertThat(blob.scheme().parity()).isEqualTo(2);
        assertThat(blob.missingSlots()).isEmpty();
        assertThat(read(blob, ByteRange.whole(length))).isEqualTo(body);
        assertThat(drives.openShards()).isZero();
        await().until(() -> drives.sealedShards() == blob.scheme().shards());
    }

    @ParameterizedTest
    @ValueSource(ints = {SMALL + 1, UNIT, 3 * UNIT + 5})
    void blobWithOneStripeIsRewrittenForTheRemainingDrives(int length) throws IOException {
        for (Trouble trouble : List.of(Trouble.DEAD, Trouble.FULL)) {
            List<DriveId> six = drives.add(6);
            drives.get(six.get(2)).trouble = trouble;
            drives.get(six.get(3)).trouble = trouble;
            byte[] body = bytes(length);
            BlobLayout blob = write(FOUR_TWO, six, body);
            assertThat(blob.scheme()).isEqualTo(new RedundancyScheme(2, 2));
            assertThat(blob.missingSlots()).isEmpty();
            assertThat(read(blob, ByteRange.whole(length))).isEqualTo(body);
            await().until(() -> drives.openShards() == 0);
        }
    }

    @Test
    void usesAnotherSchemeIfTheDefaultCannotBeWritten() throws IOException {
        byte[] body = bytes(30 * UNIT);
        BlobLayout blob = write(FOUR_TWO, drives.add(4), body);
        assertThat(blob.scheme()).isEqualTo(new RedundancyScheme(2, 2));
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
    }

    @RunsIn(Level.CI)
    @Test
    void failedWriteLeavesNoShards() {
        for (Trouble trouble : List.of(Trouble.DEAD, Trouble.FULL, Trouble.FAILS_AFTER_FIRST_UNIT)) {
            for (int length : List.of(SMALL, 3 * UNIT, 30 * UNIT)) {
                List<DriveId> six = drives.add(6);
                six.subList(1, 6).forEach(drive -> drives.get(drive).trouble = trouble);
                assertThatThrownBy(() -> write(FOUR_TWO, six, bytes(length)))
                        .isInstanceOfSatisfying(
                                TooFewDrivesException.class,
                                failure -> assertThat(failure.isOutOfSpace()).isEqualTo(trouble == Trouble.FULL));
                await().until(() -> drives.sealedShards() == 0);
                assertThat(drives.openShards()).isZero();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, UNIT, 4 * UNIT, 4 * UNIT + 1, 20 * UNIT})
    void disconnectedClientLeavesNoShards(int sent) {
        InputStream broken = new InputStream() {
            private int left = sent;

            @Override
            public int read() throws IOException {
                if (left-- <= 0) {
                    throw new IOException("connection reset");
                }
                return 1;
            }
        };
        assertThatThrownBy(() -> io.writer().write(BlobId.create(CLOCK.instant()), FOUR_TWO, drives.add(6), broken))
                .isInstanceOf(IOException.class)
                .hasMessage("connection reset");
        assertThat(drives.openShards()).isZero();
        assertThat(drives.sealedShards()).isZero();
    }

    @Test
    void failingSinkEndsTheRead() throws IOException {
        BlobLayout blob = write(FOUR_TWO, drives.add(6), bytes(30 * UNIT));
        BlobSink broken = _ -> {
            throw new IOException("broken pipe");
        };
        assertThatThrownBy(() -> io.reader().read(blob, ByteRange.whole(30 * UNIT), broken, damages::add))
                .hasMessage("broken pipe");
    }

    @Test
    void deletesShardsOfUncommittedBlobs() throws IOException {
        BlobLayout blob = write(FOUR_TWO, drives.add(6), bytes(30 * UNIT));
        io.writer().discard(blob);
        await().until(() -> drives.sealedShards() == 0);
    }
}
