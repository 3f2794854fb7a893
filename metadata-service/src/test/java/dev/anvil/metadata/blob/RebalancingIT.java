package dev.anvil.metadata.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.metadata.v1.StartRebalancingResponse;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RebalancingIT {
    private static final ReportRangeRequest.UrgentScan ENDED = ReportRangeRequest.UrgentScan.getDefaultInstance();
    private static final Duration DAY = Duration.ofDays(1);
    private static final RedundancyScheme EIGHT_FOUR = new RedundancyScheme(8, 4);
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();

    /** The same catalogue with rules under which shards become garbage immediately. */
    private static final BlobPlacementStore SWEEPING = new BlobPlacementStore(
            CATALOGUE.database, new ShardAgeSettings(Duration.ofMillis(1), Duration.ofMillis(2), Duration.ZERO));

    private final BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
    private final RebalancingPassStore passes = new RebalancingPassStore(CATALOGUE.database);

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @BeforeEach
    void finishThePass() {
        passes.setPaused(false);
        StartRebalancingResponse pass = passes.current();
        pass.getOpenRangesList()
                .forEach(range -> assertThat(report(range(pass.getPass(), range)
                                        .setScan(ENDED)
                                        .setFinished(true))
                                .getOpen())
                        .isFalse());
    }

    @Test
    void replacedShardsAreReclaimedLaterAndNeverSwept() {
        BlobLayout blob = put("k");
        BlobLayout replacements = replacements(blob, blob.scheme(), 1, 4);

        assertThat(CATALOGUE.blobs.replaceShards(new ShardReplacement(replacements, 0, Set.of(), false)))
                .isTrue();
        BlobStatus.Dead retired = lastRetired();
        assertThat(CATALOGUE.blobs.replaceShards(new ShardReplacement(replacements, 0, Set.of(), false)))
                .as("repeated")
                .isTrue();

        assertThat(lastRetired().layout()).isEqualTo(retired.layout());
        Map<Integer, ShardPlacement> expected = new HashMap<>(blob.shards());
        expected.putAll(replacements.shards());
        assertThat(layoutOf("k").shards()).isEqualTo(expected);
        assertThat(retired.layout().shards())
                .isEqualTo(Map.of(1, blob.shards().get(1), 4, blob.shards().get(4)));
        assertThat(retired.reclaimableIn())
                .as("other tools may have backups of an external server")
                .isBetween(Duration.ofHours(47), Duration.ofHours(48));
        assertThat(garbage(blob)).isEmpty();
        assertThat(garbage(replacements)).isEmpty();

        assertThat(forget(retired.layout())).isTrue();
        assertThat(garbage(blob)).containsExactlyInAnyOrderElementsOf(shardIds(retired.layout()));
    }

    @Test
    void schemeChangesWithAllShardsAndTheBlobIsDeletedAsUsual() {
        BlobLayout blob = put("k");
        BlobLayout moved = replacements(blob, blob.scheme(), 0);
        assertThat(CATALOGUE.blobs.replaceShards(new ShardReplacement(moved, 0, Set.of(), false)))
                .isTrue();
        BlobLayout before = layoutOf("k");
        BlobLayout wider = replacements(blob, EIGHT_FOUR, IntStream.range(0, 12).toArray());

        assertThat(CATALOGUE.blobs.replaceShards(new ShardReplacement(wider, 1, Set.of(), true)))
                .isTrue();

        assertThat(layoutOf("k")).isEqualTo(wider);
        BlobStatus.Dead retired = lastRetired();
        assertThat(retired.layout().shards()).isEqualTo(before.shards());
        assertThat(retired.isReclaimable()).as("while reads may be running").isFalse();
        assertThat(forget(retired.layout())).isTrue();
        assertThat(garbage(before)).hasSize(6);
        assertThat(garbage(wider)).isEmpty();

        CATALOGUE.deleteForGood(bucket, "k");
        assertThat(forget(wider)).isTrue();
        assertThat(garbage(wider)).hasSize(12);
    }

    @Test
    void onlyTheFirstOfConcurrentChangesIsRecorded() {
        BlobLayout blob = put("k");
        BlobLayout wider = replacements(blob, EIGHT_FOUR, IntStream.range(0, 12).toArray());
        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(blob.blob(), 0, 0, shard(Instant.now()))))
                .isTrue();

        assertThat(CATALOGUE.blobs.replaceShards(new ShardReplacement(wider, 0, Set.of(), false)))
                .as("after a repair")
                .isFalse();
        assertThat(CATALOGUE.blobs.replaceShards(new ShardReplacement(wider, 1, Set.of(), false)))
                .isTrue();
        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(blob.blob(), 0, 1, shard(Instant.now()))))
                .as("a repair with the old scheme")
                .isFalse();
        assertThat(CATALOGUE.blobs.replaceShards(
                        new ShardReplacement(replacements(blob, blob.scheme(), 0), 1, Set.of(), false)))
                .as("a move with the old scheme")
                .isFalse();
        assertThat(layoutOf("k")).isEqualTo(wider);

        CATALOGUE.deleteForGood(bucket, "k");
        assertThat(CATALOGUE.blobs.replaceShards(
                        new ShardReplacement(replacements(blob, EIGHT_FOUR, 0), 2, Set.of(), false)))
                .as("after a deletion")
                .isFalse();
    }

    @Test
    void refusesIncompleteSchemesSharedDrivesAndOldShards() {
        BlobLayout blob = put("k");
        ShardPlacement onUsedDrive =
                new ShardPlacement(blob.shard(1).orElseThrow().drive(), ShardId.create(Instant.now()));

        assertRefused(replacements(blob, EIGHT_FOUR, IntStream.range(0, 11).toArray()), "INVALID_ARGUMENT");
        assertRefused(with(blob, blob.scheme(), Map.of(0, onUsedDrive)), "INVALID_ARGUMENT");
        assertRefused(
                with(blob, blob.scheme(), Map.of(0, shard(Instant.now().minus(DAY.multipliedBy(2))))), "SHARD_TOO_OLD");

        assertThat(layoutOf("k")).isEqualTo(blob);
    }

    @Test
    void urgentScanKeepsItsPositionAndIsRepeatedUpToTheNewestBlob() {
        ByteString position = IdBytesConverter.of(put("k").blob());
        long first = start(5, DAY);
        report(range(first, 0).setScan(ENDED.toBuilder().setAfter(position)));
        passes.repeatUrgentScan(Duration.ZERO);
        assertThat(report(range(first, 0)).getScanAfter()).isEqualTo(position);
        assertThat(report(range(first, 0)).getWaiting()).isTrue();

        report(range(first, 0).setScan(ENDED.toBuilder().addDelayedDrives("a").setObstacle("full")));
        passes.repeatUrgentScan(DAY);
        assertThat(passes.current().getPass()).isEqualTo(first);
        assertThat(passes.current().getStatus().getDelayedDrivesList()).containsExactly("a");
        assertThat(passes.current().getStatus().getDrainObstacle()).isEqualTo("full");

        BlobId newer = put("newer").blob();
        passes.repeatUrgentScan(Duration.ZERO);
        assertThat(report(range(first, 0).setScan(ENDED)).getOpen()).isFalse();
        ReportRangeResponse again = report(range(first + 1, 0));
        assertThat(again.getScanAfter()).isEqualTo(again.getAfter());
        assertThat(IdBytesConverter.blob(again.getLast())).isGreaterThanOrEqualTo(newer);
        assertThat(report(range(first + 1, 0).setScan(ENDED)).getOpen())
                .as("until it is rebalanced")
                .isTrue();
        assertThat(passes.current().getStatus().getDelayedDrivesList()).isEmpty();
    }

    @Test
    void drainNeedsNoPassAndStartsNoRebalancing() {
        put("k");
        CATALOGUE.database.update("delete from rebalance_range");
        passes.setPaused(true);

        passes.repeatUrgentScan(DAY);

        assertThat(passes.current().getOpenRangesList()).containsExactly(0);
        assertThat(report(range(passes.current().getPass(), 0).setScan(ENDED)).getOpen())
                .isFalse();
    }

    @Test
    void lostShardsAreLeftToTheSweepAndOnlyMovedOnesAreReclaimed() {
        BlobLayout blob = put("k");

        CATALOGUE.blobs.replaceShards(
                new ShardReplacement(replacements(blob, blob.scheme(), 1, 4), 0, Set.of(1, 2), false));
        assertThat(garbage(blob)).containsExactly(blob.shard(1).orElseThrow().shard());
        CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(blob.blob(), 2, 1, shard(Instant.now())));

        assertThat(lastRetired().layout().shards())
                .isEqualTo(Map.of(4, blob.shard(4).orElseThrow()));
    }

    @Test
    void rangesContainEveryLiveBlobOnce() {
        List<BlobId> stored =
                IntStream.range(0, 60).mapToObj(i -> put("k" + i).blob()).toList();
        CATALOGUE.jdbc.sql("analyze blob").update();

        passes.startIfDue(1, DAY, 15);

        StartRebalancingResponse pass = passes.current();
        assertThat(pass.getOpenRangesList()).hasSizeBetween(4, 6);
        List<BlobId> listed = new ArrayList<>();
        for (int number : pass.getOpenRangesList()) {
            ReportRangeResponse range = report(range(pass.getPass(), number));
            List<BlobStatus> blobs = CATALOGUE.blobs.liveBlobs(
                    IdBytesConverter.blob(range.getAfter()), IdBytesConverter.blob(range.getLast()), 1_000);
            assertThat(blobs).hasSizeBetween(9, 20);
            assertThat(range.getRanges()).isEqualTo(pass.getOpenRangesList().size());
            blobs.forEach(blob -> listed.add(((BlobStatus.Live) blob).layout().blob()));
        }
        assertThat(listed).doesNotHaveDuplicates().containsAll(stored);
    }

    @Test
    void passStartsAfterTheLastOneForOtherDrivesOrWhenItIsOld() {
        put("k");
        long first = start(2, DAY);
        assertThat(start(3, DAY)).as("while it runs").isEqualTo(first);
        finishThePass();
        assertThat(start(2, DAY)).as("for the same drives").isEqualTo(first);
        passes.setPaused(true);
        assertThat(start(3, DAY)).as("while paused").isEqualTo(first);
        passes.setPaused(false);

        assertThat(start(3, DAY)).isEqualTo(first + 1);
        assertThat(report(range(first, 0).setFinished(true)).getOpen()).isFalse();
        assertThat(passes.current().getOpenRangesList())
                .as("after a report for the earlier pass")
                .containsExactly(0);
        finishThePass();
        assertThat(start(3, Duration.ZERO)).isEqualTo(first + 2);
    }

    @Test
    void progressOfTheRangesIsAddedUp() {
        IntStream.range(0, 4).forEach(i -> put("k" + i));
        CATALOGUE.jdbc.sql("analyze blob").update();
        passes.startIfDue(4, DAY, 1);
        long ranges = passes.current().getOpenRangesList().size();
        long number = passes.current().getPass();
        assertThat(passes.current().getStatus().getState()).isEqualTo(RebalancingState.REBALANCING_STATE_CHECKING);

        assertThat(report(range(number, 0)
                                .setMovedBytes(100)
                                .setRemainingBytes(900)
                                .setBytesPerSecond(10))
                        .getOpen())
                .isTrue();
        assertThat(report(range(number, 0)
                                .setMovedBytes(300)
                                .setRemainingBytes(600)
                                .setBytesPerSecond(20))
                        .getOpen())
                .isTrue();

        StartRebalancingResponse pass = passes.current();
        assertThat(pass.getStatus().getState()).isEqualTo(RebalancingState.REBALANCING_STATE_MOVING);
        assertThat(pass.getStatus().getMovedBytes()).isEqualTo(400);
        assertThat(pass.getStatus().getRemainingBytes())
                .as("with the other ranges like this one")
                .isEqualTo(ranges * 1_000 - 400);
        assertThat(pass.getStatus().getRemainingSeconds()).isEqualTo(ranges * 50 - 20);

        passes.setPaused(true);
        assertThat(report(range(number, 0)).getPaused()).isTrue();
        assertThat(passes.current().getStatus().getState()).isEqualTo(RebalancingState.REBALANCING_STATE_PAUSED);
        passes.setPaused(false);
        report(range(number, 1).setScan(ENDED));
        assertThat(passes.current().getOpenRangesList())
                .as("the least urgent first")
                .startsWith(1, 0);
        pass.getOpenRangesList().forEach(range -> report(range(number, range).setScan(ENDED)));
        assertThat(report(range(number, 0)).getWaiting()).isFalse();
        CATALOGUE.database.update("update census_range set window_places = 1");
        assertThat(report(range(number, 0)).getWaiting())
                .as("while repairs are in the queue")
                .isTrue();
        assertThat(passes.current().getStatus().getState()).isEqualTo(RebalancingState.REBALANCING_STATE_WAITING);
        CATALOGUE.database.update("update census_range set window_places = 0");
        finishThePass();
        assertThat(passes.current().getStatus().getState()).isEqualTo(RebalancingState.REBALANCING_STATE_IDLE);
        assertThat(passes.current().getStatus().getRemainingBytes()).isZero();
    }

    private static ReportRangeRequest.Builder range(long pass, int number) {
        return ReportRangeRequest.newBuilder().setPass(pass).setRange(number);
    }

    private ReportRangeResponse report(ReportRangeRequest.Builder progress) {
        return passes.report(progress.build());
    }

    private long start(long drivesHash, Duration repeat) {
        passes.startIfDue(drivesHash, repeat, 1_000_000);
        return passes.current().getPass();
    }

    private static void assertRefused(BlobLayout replacements, String reason) {
        assertThatThrownBy(() -> CATALOGUE.blobs.replaceShards(new ShardReplacement(replacements, 0, Set.of(), false)))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo(reason));
    }

    private BlobLayout put(String key) {
        CATALOGUE.put(bucket, key, 10);
        return layoutOf(key);
    }

    private BlobLayout layoutOf(String key) {
        return CATALOGUE.get(bucket, key).parts().getFirst().blob();
    }

    private static BlobStatus.Dead lastRetired() {
        BlobId retired = BlobId.parse(CATALOGUE
                .jdbc
                .sql("select subject from outbox where type = task_type('RECLAIM_BLOB') order by id desc limit 1")
                .query(String.class)
                .single());
        return (BlobStatus.Dead)
                Objects.requireNonNull(CATALOGUE.blobs.lookUp(List.of(retired)).get(retired));
    }

    private static BlobLayout replacements(BlobLayout blob, RedundancyScheme scheme, int... slots) {
        Instant created = Instant.now().minusSeconds(60);
        return with(
                blob,
                scheme,
                Arrays.stream(slots).boxed().collect(Collectors.toMap(slot -> slot, _ -> shard(created))));
    }

    private static BlobLayout with(BlobLayout blob, RedundancyScheme scheme, Map<Integer, ShardPlacement> shards) {
        return new BlobLayout(blob.blob(), blob.length(), scheme, blob.unitBytes(), shards);
    }

    private static ShardPlacement shard(Instant created) {
        return new ShardPlacement(DriveId.create(), ShardId.create(created));
    }

    private static List<ShardId> shardIds(BlobLayout blob) {
        return blob.shards().values().stream().map(ShardPlacement::shard).toList();
    }

    private static boolean forget(BlobLayout blob) {
        return !CATALOGUE
                .blobs
                .forgetShards(Map.of(blob.blob(), shardIds(blob)))
                .isEmpty();
    }

    private static List<ShardId> garbage(BlobLayout blob) {
        return blob.shards().values().stream()
                .flatMap(shard -> SWEEPING.garbage(shard.drive(), List.of(shard.shard())).stream())
                .toList();
    }
}
