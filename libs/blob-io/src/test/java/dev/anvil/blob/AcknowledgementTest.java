package dev.anvil.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.blob.FakeDrives.FakeDrive;
import dev.anvil.blob.FakeDrives.Trouble;
import dev.anvil.erasure.CodingKernelType;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule SEALED of docs/PROTOCOL.md. */
@Timeout(120)
final class AcknowledgementTest extends OnFakeDrives {
    private static final int ONE_STRIPE = 3 * UNIT;
    private static final int LARGE = 30 * UNIT + 5;
    private static final Duration NEVER = Duration.ofHours(1);

    private final List<DriveId> all = new ArrayList<>();
    private BlobIo blobs = givingUpAfter(NEVER);
    private int minNodes = 1;

    @ParameterizedTest
    @CsvSource({"1, 4, 1, 2", "1, 6, 3, 2", "1, 7, 4, 2", "3, 2, 3, 2", "3, 3, 4, 2", "1, 12, 7, 4", "3, 4, 7, 4"})
    void slowDriveIsAvoidedWithoutLossOfRedundancy(int nodes, int perNode, int data, int parity) throws IOException {
        addNodes(IntStream.generate(() -> perNode).limit(nodes).toArray());
        drive(1).slow = true;
        for (int length : List.of(SMALL, UNIT, ONE_STRIPE, 4 * UNIT - 1, 4 * UNIT, 8 * UNIT - 1, 8 * UNIT, LARGE)) {
            BlobLayout blob = put(length);
            assertThat(spareShards(blob)).isEqualTo(parity);
            if (nodes > 1) {
                assertSurvivesANode(blob);
            }
        }
        assertThat(put(LARGE).scheme()).isEqualTo(new RedundancyScheme(data, parity));
        assertThat(drive(1).sealed).isEmpty();
    }

    @Test
    void smallBlobKeepsACopyOnTheOnlyDriveOfANodeAlthoughItIsSlow() throws IOException {
        addNodes(1, 5);
        drive(0).slow = true;
        assertSurvivesANode(put(SMALL));
    }

    @Test
    void shortLastStripeIsPaddedAlthoughItEndsWithTheBuffer() throws IOException {
        addNodes(12);
        all.subList(0, 2).forEach(id -> drives.get(id).slow = true);
        assertThat(put(8 * UNIT - 1).scheme()).isEqualTo(new RedundancyScheme(6, 4));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void slowDriveThatRedundancyNeedsIsWrittenButNotRead(int copies) throws IOException {
        addNodes(copies);
        drive(0).slow = true;
        assertThat(put(LARGE).shards()).hasSize(copies);
        assertThat(drive(0).reads).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {SMALL, ONE_STRIPE, LARGE})
    void lateDriveIsAwaited(int length) throws Exception {
        addNodes(6);
        drive(1).trouble = Trouble.SILENT;

        assertThat(putThatWaits(length).shards()).hasSize(length == SMALL ? 3 : 6);
    }

    @ParameterizedTest
    @ValueSource(ints = {SMALL, ONE_STRIPE, 4 * UNIT, LARGE})
    void blobSurvivesTwoMoreDisksAfterOneOrTwoHaveFailedOrRefused(int length) throws IOException {
        for (Trouble trouble : List.of(Trouble.DEAD, Trouble.FULL, Trouble.FAILS_AFTER_FIRST_UNIT)) {
            for (int failed = 1; failed <= 2; failed++) {
                addNodes(6);
                all.subList(0, failed).forEach(id -> drives.get(id).trouble = trouble);
                int before = drives.sealedShards();

                BlobLayout blob = put(length);

                assertThat(spareShards(blob)).as("%s %s", failed, trouble).isEqualTo(2);
                assertThat(drives.openShards()).isZero();
                await().pollInterval(Duration.ofMillis(5))
                        .until(() ->
                                drives.sealedShards() == before + blob.shards().size());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {SMALL, ONE_STRIPE, LARGE})
    void lastTwoOfSixDrivesMustBothStoreTheirCopy(int length) throws IOException {
        addNodes(2);
        assertThat(spareShards(put(length, FOUR_TWO))).isEqualTo(1);

        drive(1).trouble = Trouble.FULL;
        assertThatThrownBy(() -> put(length, FOUR_TWO))
                .isInstanceOfSatisfying(
                        TooFewDrivesException.class,
                        e -> assertThat(e.isOutOfSpace()).isTrue());
    }

    @ParameterizedTest
    @CsvSource({"FAILS_AFTER_FIRST_UNIT, 1", "FULL, 2"})
    void hugeBlobLacksOnlyTheShardOfADriveThatHasFailed(Trouble trouble, int spareShards) throws IOException {
        addNodes(6);
        drive(1).trouble = trouble;

        assertThat(spareShards(put(1025 * UNIT))).isEqualTo(spareShards);
    }

    @ParameterizedTest
    @ValueSource(ints = {SMALL, ONE_STRIPE, LARGE})
    void hangingDriveDelaysOnePutAndIsUsedAgainWhenItAnswers(int length) throws IOException {
        blobs = givingUpAfter(SilenceTimer.INTERVAL);
        addNodes(6);
        drive(1).trouble = Trouble.SILENT;

        assertThat(spareShards(put(length))).isEqualTo(2);
        assertThat(spareShards(put(length))).isEqualTo(2);
        assertThat(drive(1).unanswered).hasSize(1);

        drives.answerAtOnce();
        assertThat(put(LARGE).shards()).hasSize(6);
    }

    @ParameterizedTest
    @ValueSource(ints = {ONE_STRIPE, LARGE})
    void putIsNotWrittenAgainWhileMostOfItsDrivesAreLate(int length) throws Exception {
        blobs = givingUpAfter(SilenceTimer.INTERVAL);
        addNodes(6);
        all.subList(1, 6).forEach(id -> drives.get(id).trouble = Trouble.SILENT);

        BlobLayout blob = putThatWaits(length);

        assertThat(blob.shards()).hasSize(6);
        assertThat(blob.shards().values()).anyMatch(first -> first.shard().equals(ShardId.of(blob.blob(), 0)));
    }

    @ParameterizedTest
    @ValueSource(ints = {SMALL, ONE_STRIPE, LARGE})
    void clusterOfThreeAcknowledgesNothingThatLiesOnOneNode(int length) throws IOException {
        minNodes = 2;
        addNodes(6);
        assertThatThrownBy(() -> put(length)).hasMessageContaining("needs shards on 2 nodes");

        for (Trouble trouble : List.of(Trouble.DEAD, Trouble.FULL, Trouble.FAILS_AFTER_FIRST_UNIT)) {
            addNodes(6, 6, 6);
            onNode(1, drive -> drive.trouble = trouble);
            assertSurvivesANode(put(length));

            onNode(2, drive -> drive.trouble = trouble);
            assertThatThrownBy(() -> put(length)).isInstanceOf(TooFewDrivesException.class);
        }
    }

    @Test
    void blobSurvivesTwoDisksWheneverFourAreWorking() throws IOException {
        for (int count = 4; count <= 14; count++) {
            for (int working = 4; working <= count; working++) {
                addNodes(count);
                all.subList(working, count).forEach(id -> drives.get(id).trouble = Trouble.DEAD);

                assertThat(spareShards(put(LARGE)))
                        .as("%s of %s", working, count)
                        .isGreaterThanOrEqualTo(2);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"6,6,6,8+4", "1,1,1,3 copies", "2,2,2,4+2", "6,6,2,4+2", "4,4,3,4+2", "6,6,1,2+2", "4,1,1,2+2"})
    void schemeFitsTheNodes(int first, int second, int third, String scheme) throws IOException {
        addNodes(first, second, third);

        assertThat(put(LARGE).scheme()).hasToString(scheme);
    }

    @Test
    void blobSurvivesAnyOfThreeNodesInAnyOrderOfDrivesAlsoIfOneFails() throws IOException {
        for (int round = 0; round < 200; round++) {
            addNodes(random.nextInt(2, 9), random.nextInt(1, 9), random.nextInt(1, 9));
            drive(0).trouble = round % 2 == 0 ? Trouble.NONE : Trouble.FAILS_AFTER_FIRST_UNIT;
            Collections.shuffle(all, random);

            assertSurvivesANode(put(SMALL));
            assertSurvivesANode(put(LARGE));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 2", "6, 4"})
    void putSucceedsIfOneOfThreeNodesDiesOrFreezes(int drivesPerNode, int spareShards) throws IOException {
        for (Trouble trouble : List.of(Trouble.FAILS_AFTER_FIRST_UNIT, Trouble.SILENT)) {
            for (int length : List.of(SMALL, LARGE)) {
                blobs = givingUpAfter(NEVER);
                addNodes(drivesPerNode, drivesPerNode, drivesPerNode);
                onNode(1, drive -> drive.trouble = trouble);
                onNode(1, drive -> drive.suspect = trouble == Trouble.SILENT);

                BlobLayout blob = put(length);

                assertThat(spareShards(blob)).isGreaterThanOrEqualTo(spareShards);
                assertSurvivesANode(blob);
            }
        }
    }

    @Test
    void hugeBlobSurvivesAnyOfThreeNodesAlsoIfADriveFails() throws IOException {
        addNodes(6, 6, 6);
        drive(1).trouble = Trouble.FAILS_AFTER_FIRST_UNIT;

        assertSurvivesANode(put(1025 * UNIT));
    }

    @Test
    void hugeBlobWithASpareShardIsNotCopiedIfOnlyTwoNodesRemain() throws IOException {
        addNodes(4, 1, 1);
        onNode(1, drive -> drive.trouble = Trouble.FAILS_AFTER_FIRST_UNIT);

        BlobLayout blob = put(1025 * UNIT);

        assertThat(blob.scheme()).hasToString("2+2");
        assertThat(spareShards(blob)).isEqualTo(1);
    }

    @Test
    void blobSurvivesEitherOfTwoRemainingNodesAlsoIfADriveFails() throws IOException {
        addNodes(4, 4);
        drive(1).trouble = Trouble.FAILS_AFTER_FIRST_UNIT;

        assertSurvivesANode(blobs.writer()
                .write(
                        BlobId.create(CLOCK.instant()),
                        new RedundancyScheme(4, 4),
                        all,
                        new ByteArrayInputStream(bytes(LARGE))));
    }

    @Test
    void suspectNodeThatAnswersGetsItsShards() throws IOException {
        addNodes(6, 6, 6);
        onNode(1, drive -> drive.suspect = true);

        assertSurvivesANode(put(LARGE));
    }

    @Test
    void onlyNodeIsAwaitedAlthoughItIsSuspect() throws Exception {
        addNodes(6);
        onNode(0, drive -> drive.suspect = true);
        drive(1).trouble = Trouble.SILENT;

        assertThat(putThatWaits(LARGE).shards()).hasSize(6);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void pauseOfTwoSuspectNodesNeitherFailsNorWeakensAPut(int drivesPerNode) throws Exception {
        addNodes(drivesPerNode, drivesPerNode, drivesPerNode);
        for (int node = 1; node <= 2; node++) {
            onNode(node, drive -> drive.suspect = true);
            onNode(node, drive -> drive.trouble = Trouble.SILENT);
        }

        assertSurvivesANode(putThatWaits(LARGE));
    }

    @Test
    void writesToSilentDrivesEndIfTheyAreDown() throws IOException {
        addNodes(6);
        BlobLayout blob = put(LARGE);
        addNodes(6);
        onNode(0, drive -> drive.trouble = Trouble.SILENT);
        onNode(0, drive -> drive.promising = false);

        assertThatThrownBy(() -> put(SMALL)).isInstanceOf(TooFewDrivesException.class);
        assertThatThrownBy(() -> new SingleShard(blobs).rebuild(blob, 0, all.getFirst(), damages::add))
                .isInstanceOf(ShardException.class);
        assertThatThrownBy(() -> blobs.rewriter().rewrite(blob, FOUR_TWO, all, damages::add))
                .isInstanceOf(ShardException.class);
    }

    @Test
    void readAvoidsASuspectNode() throws IOException {
        addNodes(2, 2, 2);
        onNode(0, drive -> drive.suspect = true);

        put(LARGE);

        onNode(0, drive -> assertThat(drive.reads).isZero());
    }

    /** No timeout ends a wait, except those for hanging, suspect and down drives. */
    private BlobIo givingUpAfter(Duration hangTimeout) {
        Duration brief = SilenceTimer.INTERVAL;
        return new BlobIo(
                drives,
                ErasureCoding.choose(CodingKernelType.AUTO),
                new BlobIoSettings(UNIT, SMALL, hangTimeout, NEVER, NEVER, brief, NEVER, brief, NEVER, NEVER, 2),
                buffers,
                CLOCK);
    }

    /** Replaces the drives. The nodes alternate, as in a placement. */
    private void addNodes(int... drivesPerNode) {
        all.clear();
        for (int rank = 0; rank < RedundancyScheme.MAX_SHARDS; rank++) {
            for (int node = 0; node < drivesPerNode.length; node++) {
                if (rank < drivesPerNode[node]) {
                    all.addAll(drives.add(1));
                    drives.get(all.getLast()).node = node;
                }
            }
        }
    }

    private FakeDrive drive(int index) {
        return drives.get(all.get(index));
    }

    private void onNode(int node, Consumer<FakeDrive> action) {
        all.stream().map(drives::get).filter(drive -> drive.node == node).forEach(action);
    }

    private BlobLayout putThatWaits(int length) throws Exception {
        FutureTask<BlobLayout> put = new FutureTask<>(() -> put(length));
        Thread.startVirtualThread(put);
        await().during(SilenceTimer.INTERVAL.multipliedBy(3)).until(() -> !put.isDone());
        drives.answerAtOnce();
        return put.get();
    }

    private BlobLayout put(int length) throws IOException {
        return put(length, RedundancyScheme.forDrives(all.size()));
    }

    private BlobLayout put(int length, RedundancyScheme scheme) throws IOException {
        byte[] body = bytes(length);
        BlobLayout blob = blobs.writer()
                .write(
                        BlobId.create(CLOCK.instant()),
                        scheme,
                        all,
                        minNodes,
                        Integer.MAX_VALUE,
                        new ByteArrayInputStream(body));
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        blobs.reader().read(blob, ByteRange.whole(length), BlobSink.to(content), damages::add);
        assertThat(content.toByteArray()).isEqualTo(body);
        return blob;
    }

    private void assertSurvivesANode(BlobLayout blob) {
        var shardsPerNode = blob.shards().values().stream()
                .collect(Collectors.groupingBy(shard -> drives.nodeOf(shard.drive()), Collectors.counting()));
        assertThat(shardsPerNode.values()).as("%s", blob.scheme()).allMatch(shards -> shards <= spareShards(blob));
    }

    private static int spareShards(BlobLayout blob) {
        return blob.shards().size() - blob.scheme().data();
    }
}
