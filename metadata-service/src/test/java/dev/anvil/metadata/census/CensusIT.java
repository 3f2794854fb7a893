package dev.anvil.metadata.census;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.peer.BlobRedundancy;
import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.redundancy.BlobCount;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.DriveTopology.Member;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.ScanStore;
import dev.anvil.metadata.v1.AuditRange;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.CensusGroup.Condition;
import dev.anvil.metadata.v1.CensusStep;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.metadata.v1.MeasureBlobsResponse;
import dev.anvil.metadata.v1.SweepProgress;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.testkit.Seed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nine drives on three nodes, with ranges and a window of eight blobs. */
class CensusIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final int RANGE = 8;
    private static final RedundancyScheme SCHEME = new RedundancyScheme(4, 2);

    /** Two drives of each node. */
    private static final List<Integer> SPREAD = List.of(0, 1, 3, 4, 6, 7);

    private final BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
    private final Map<Integer, Member> readable = new TreeMap<>();
    private final Set<DriveId> lost = new HashSet<>();
    private final CensusCounter counter = new CensusCounter(CATALOGUE.database, RANGE, Duration.ofHours(1));
    private final CensusCounter slowCounter = new CensusCounter(CATALOGUE.database, RANGE, Duration.ZERO);
    private final ShardCounter shardCounter = new ShardCounter(CATALOGUE.database, 3, 3);
    private final AuditRounds audit = new AuditRounds(CATALOGUE.database);
    private final ScanStore scans = new ScanStore(CATALOGUE.database, RegionalCatalogue.RULES);
    private final Instant start = Instant.now().minus(Duration.ofHours(2));
    private int created;

    @BeforeEach
    void reset() {
        sql("""
                delete from blob; delete from outbox; delete from changed_blob; delete from abandoned_shards;
                delete from census; insert into census default values; delete from unverified_drive;
                with former as (delete from census_range returning *)
                insert into census_range (after_id, last_id)
                select min(after_id::text)::uuid, max(last_id::text)::uuid from former""");
        IntStream.range(0, 9).forEach(drive -> connect(drive, true));
    }

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @Test
    void emptyStoreReportsWhatNewBlobsGet() {
        Tolerance expected = new Tolerance(4, 1, 0);
        assertThat(new CensusReader(CATALOGUE.database, RANGE).read(topology(), Optional.of(expected)))
                .isEqualTo(GetCensusResponse.newBuilder()
                        .setSurvives(CensusProtoConverter.message(expected))
                        .setCountedShare(1)
                        .build());
    }

    @Test
    void joinPromisesNothingForBlobsThatHaveNotMovedAndNeedsNoCount() {
        readable.keySet().removeAll(Set.of(6, 7, 8));
        put(30, List.of(0, 1, 2, 3, 4, 5));
        countAll();
        IntStream.range(6, 9).forEach(drive -> connect(drive, true));
        put(1, SPREAD);

        assertThat(read().isCounting()).isFalse();
        assertThat(read().census().getHistogramList())
                .containsExactly(
                        group(new Tolerance(2, 0, 0), Condition.COMPLETE, new BlobCount(30, 3_000)),
                        group(new Tolerance(2, 1, 0), Condition.COMPLETE, new BlobCount(1, 100)));
    }

    @Test
    void shardThatADrainHasMovedCountsAtOnce() {
        BlobLayout blob = put(30, SPREAD).getFirst();
        countAll();
        assertThat(read().survives()).isEqualTo(new Tolerance(2, 1, 0));

        CATALOGUE.blobs.replaceShards(new ShardReplacement(
                new BlobLayout(blob.blob(), 100, SCHEME, blob.unitBytes(), Map.of(5, shardOn(2))), 0, Set.of(), false));

        assertThat(read().survives()).isEqualTo(new Tolerance(2, 0, 0));
    }

    @Test
    void driveCountsAsEmptyExactlyIfNoLiveBlobHasAShardOnIt() {
        List<BlobLayout> blobs = put(60, SPREAD);
        assertThat(shardsOn(0, 2)).as("before the first count").containsExactly(60L, 0L);
        countAll();
        assertThat(shardsOn(0, 2)).containsExactly(60L, 0L);

        swap(blobs.get(2 * RANGE - 1).blob(), 0, 2);
        commit(start.plusSeconds(30), List.of(0, 1, 3, 4, 6, 8));
        assertThat(shardsOn(2)).as("after a move").containsExactly(1L);
        assertThat(shardsOn(8)).as("after a late commit").containsExactly(1L);

        blobs.forEach(blob -> CATALOGUE.deleteForGood(bucket, blob.blob().toString()));
        assertThat(shardsOn(7))
                .as("after deletions that the census has not seen")
                .containsExactly(0L);
    }

    @Test
    void drainOfALargeStoreIsMeasuredFromFewRangesButIncludesRareLargeBlobs() {
        List<BlobLayout> blobs = put(60, SPREAD);
        List<DriveId> drained = List.of(drive(0), drive(1), drive(2));
        CATALOGUE.database.update(
                "update blob set length = 1000000 where blob_id = ?",
                blobs.get(28).blob().value());
        var group = MeasureBlobsResponse.Group.newBuilder().setData(4).setParity(2);
        assertThat(shardCounter.measure(drained, 100))
                .containsExactlyInAnyOrder(
                        group.setBlobs(1)
                                .setBytes(1_000_000)
                                .setBytesOnDrives(500_000)
                                .build(),
                        group.setSmall(true)
                                .setBlobs(59)
                                .setBytes(5_900)
                                .setBytesOnDrives(2_950)
                                .build());
        countAll();

        // A read of this range would fail.
        CATALOGUE.database.update(
                "update blob set placement = substr(placement, 3) where blob_id = ?",
                blobs.get(36).blob().value());

        assertThat(shardsOn(0)).containsExactly(60L);
        assertThat(shardCounter.measure(drained, 0)).singleElement().satisfies(all -> {
            assertThat(all.getBlobs()).isEqualTo(60);
            assertThat(all.getBytes()).isEqualTo(1_005_900);
            assertThat(all.getBytesOnDrives()).isEqualTo(502_950);
        });
    }

    private List<Long> shardsOn(int... drives) {
        return shardCounter.count(IntStream.of(drives).mapToObj(CensusIT::drive).toList());
    }

    @Test
    void slowUploadWithFewerShardsCountsAtOnce() {
        put(30, SPREAD);
        countAll();

        commit(start, SPREAD.subList(0, 5));

        assertThat(read().survives()).isEqualTo(new Tolerance(1, 0, 0));
        assertThat(read().degraded()).isEqualTo(new BlobCount(1, 100));
    }

    @Test
    void rangeIsNotSettledWhileAnEarlierTransactionMayAddToIt() {
        boolean holdsBack = CATALOGUE.database.transaction(jdbc -> {
            UUID own = jdbc.sql("select late_blob_bound(now()) from pg_current_xact_id()")
                    .query(UUID.class)
                    .single();
            await("the bound would have passed the transaction")
                    .until(() -> CATALOGUE.database.value(
                            Boolean.class, "select late_blob_bound(clock_timestamp() - interval '1 second') > ?", own));
            return CompletableFuture.supplyAsync(
                            () -> CATALOGUE.database.value(Boolean.class, "select settled_blob_bound() <= ?", own),
                            Thread::startVirtualThread)
                    .join();
        });
        assertThat(holdsBack).isTrue();
    }

    @Test
    void failedDriveIsSubtractedUntilTheCountShowsThatItHadNoShards() {
        put(30, SPREAD);
        countAll();
        readable.remove(2);

        assertThat(read().isCounting()).isTrue();
        assertThat(read().survives()).isEqualTo(new Tolerance(1, 0, 0));
        countAll();
        assertThat(read().isCounting()).isFalse();
        assertThat(read().survives()).isEqualTo(new Tolerance(2, 1, 0));
    }

    @Test
    void aLostDriveThatIsAwaitedAgainNeedsNoRepairs() {
        put(30, SPREAD);
        DriveId drive = shardOn(1).drive();
        readable.remove(1);
        lost.add(drive);
        countAll();
        lost.clear();
        assertThat(read().in(Condition.REPAIRING).blobs()).isEqualTo(30);

        counter.forgetLosses(Set.of(drive));
        countAll();

        assertThat(read().in(Condition.DRIVE_ABSENT).blobs()).isEqualTo(30);
        assertThat(read().survives()).isEqualTo(new Tolerance(1, 0, 0));
    }

    @Test
    void missingDrivesAreNamedIfBlobsNeedThem() {
        put(30, SPREAD);
        String needed = shardOn(1).drive().toString();
        readable.keySet().removeAll(Set.of(1, 2));

        assertThat(read().census().getNeededDrivesList()).containsExactly(needed);
        countAll();
        assertThat(read().census().getNeededDrivesList()).containsExactly(needed);
    }

    @Test
    void nothingIsPromisedWhileTooManyBlobsAreUncounted() {
        put(30, SPREAD);
        BlobRedundancy answer =
                new BlobRedundancy(new CensusReader(CATALOGUE.database, RANGE).read(topology(), Optional.empty()));
        assertThat(answer.survives()).isEqualTo(Tolerance.NONE);
        assertThat(answer.isCounting()).isTrue();
    }

    @Test
    void damagedShardsDoNotCountUntilTheyAreReplacedOrFoundIntact() {
        BlobLayout blob = put(30, SPREAD).getFirst();
        countAll();
        IntStream.range(0, 3).forEach(slot -> damage(blob.shard(slot).orElseThrow()));
        assertThat(read().in(Condition.UNREADABLE).blobs()).isOne();
        countAll();
        assertThat(read().survives()).isEqualTo(Tolerance.UNREADABLE);

        assertThat(CATALOGUE.blobs.lookUp(List.of(blob.blob()))).containsValue(new BlobStatus.Live(blob, 0, true));

        CATALOGUE.blobs.noteIntactShards(blob.blob(), List.of(ShardId.of(blob.blob(), 0)));
        swap(blob.blob(), 1, 1);
        countAll();

        assertThat(read().survives().disks()).isOne();
        assertThat(read().in(Condition.REPAIRING).blobs()).isOne();
    }

    @Test
    void driveThatMayReturnCausesNoRepairs() {
        put(30, SPREAD);
        readable.remove(0);
        assertThat(countAll().getNeededDrivesList()).containsExactly(drive(0).toString());
        assertThat(read().in(Condition.DRIVE_ABSENT).blobs()).isEqualTo(30);
        assertThat(takeRequests()).isEmpty();
    }

    @Test
    void repairContinuesAfterNoDriveWasWritableAndTheWorkerForgotTheLoss() {
        put(30, SPREAD);
        countAll();
        lose(0);
        slowCounter.advance(topology());
        takeRequests().forEach(blob -> swap(blob, 0, 2));
        IntStream.range(1, 9).forEach(drive -> connect(drive, false));
        countAll();
        assertThat(takeRequests()).isEmpty();
        assertThat(read().in(Condition.NO_TARGET).blobs()).isEqualTo(22);

        lost.clear();
        connect(2, true);
        countAll();
        takeRequests().forEach(blob -> swap(blob, 0, 2));
        countAll();
        assertThat(read().census().getRepairedBlobs()).isEqualTo(RANGE);
        assertThat(read().census().hasRepairMillisLeft()).isTrue();
        for (int window = 0; window < 2; window++) {
            takeRequests().forEach(blob -> swap(blob, 0, 2));
            countAll();
        }

        assertThat(read().degraded()).isEqualTo(BlobCount.ZERO);
        assertThat(countAll().getNeededDrivesList()).isEmpty();
        scans.saveSweep(drive(0), SweepProgress.getDefaultInstance(), 10);
        assertThat(scans.sweep(drive(0)).getAbandoned()).isEqualTo(20);
    }

    @Test
    void shardsThatAReclaimLeavesOnALostDriveCountAsAbandoned() {
        BlobLayout blob = put(1, SPREAD).getFirst();
        CATALOGUE.deleteForGood(bucket, blob.blob().toString());
        lose(0);
        countAll();
        List<ShardId> shards =
                blob.shards().values().stream().map(ShardPlacement::shard).toList();

        assertThat(CATALOGUE.blobs.forgetShards(Map.of(blob.blob(), shards))).hasSize(1);

        assertThat(scans.sweep(drive(0)).getAbandoned()).isOne();
        assertThat(scans.sweep(drive(1)).getAbandoned()).isZero();
    }

    @Test
    void lostTasksAreRequestedAgainAndDoNotBlockOtherRepairs() {
        put(16, SPREAD);
        lose(0);
        countAll();
        assertThat(takeRequests()).hasSize(RANGE);

        sql("update blob set repair_noted = repair_noted - interval '1 hour'");
        sql("update census_range set counted = counted - interval '1 hour'");
        countAll();

        assertThat(takeRequests()).hasSize(16);
    }

    /** Drives and readers repeat their reports, so these requests never become old. */
    @Test
    void blobsThatAreDamagedBeyondRepairDoNotBlockOtherRepairs() {
        put(RANGE, SPREAD).forEach(blob -> blob.shards().values().forEach(CensusIT::damage));
        BlobId repairable = put(1, List.of(1, 2, 3, 4, 6, 7)).getFirst().blob();
        lose(2);

        countAll();

        assertThat(takeRequests()).contains(repairable);
    }

    @Test
    void weakestBlobsOvertakeAllOthers() {
        put(40, SPREAD);
        BlobId weakest = put(1, List.of(0, 2, 3, 4, 6, 7)).getFirst().blob();
        lose(0);
        lose(2);
        countAll();
        CATALOGUE.repairs().stream().distinct().limit(RANGE / 2).forEach(blob -> swap(blob, 0, 5));
        countAll();

        assertThat(takeRequests()).startsWith(weakest).hasSize(RANGE + RANGE / 2);
    }

    @Test
    void rangesOfDeletedBlobsAreMerged() {
        put(40, SPREAD);
        countAll();
        sql("delete from blob");
        for (int round = 0; round < 4; round++) {
            sql("update census_range set topology = null");
            countAll();
        }
        assertThat(CATALOGUE.database.value(Integer.class, "select count(*) from census_range"))
                .isEqualTo(2);
        assertThat(read().census().getHistogramList()).isEmpty();
    }

    @Test
    void eachRangeIsAuditedOnceInAnInterval() {
        put(30, SPREAD);
        countAll();
        sql("update census_range set audited = now() - interval '2 hours'");
        assertThat(Stream.generate(() -> audit.take(Duration.ofHours(1)))
                        .limit(10)
                        .flatMap(Optional::stream)
                        .flatMap(range -> CATALOGUE
                                .blobs
                                .liveBlobs(
                                        IdBytesConverter.blob(range.getAfter()),
                                        IdBytesConverter.blob(range.getLast()),
                                        100)
                                .stream()))
                .hasSize(30)
                .doesNotHaveDuplicates();
    }

    @Test
    void aRestoredCataloguePromisesNothingUntilItsAuditHasEnded() {
        put(30, SPREAD);
        audit.begin();
        AuditRange takenBefore = takeAudits().getFirst();
        sql("update catalogue set halted_at = now(); update catalogue set halted_at = null");
        audit.finish(takenBefore);
        countAll();
        List<AuditRange> ranges = takeAudits();
        ranges.stream().skip(1).forEach(audit::finish);
        assertThat(read().survives()).isEqualTo(Tolerance.NONE);
        assertThat(read().census().getCountedShare()).isStrictlyBetween(0.0, 1.0);

        sql("update census_range set audited = now() - interval '2 minutes'");
        assertThat(takeAudits()).as("the range of a worker that has failed").containsExactly(ranges.getFirst());
        audit.finish(ranges.getFirst());

        assertThat(read().survives().disks()).isEqualTo(2);
        assertThat(read().isCounting()).isFalse();
    }

    @Test
    void aDriveThatLacksShardsCountsAgainAfterOneRoundFromTheNewestBlobs() {
        put(30, SPREAD);
        countAll();
        audit.begin();
        assertThat(read().survives().disks()).as("after a mere restart").isEqualTo(2);

        audit.beginFor(drive(0));
        List<AuditRange> ranges = takeAudits();
        assertThat(ranges.reversed())
                .extracting(range -> IdBytesConverter.blob(range.getAfter()).toString())
                .isSorted();
        for (AuditRange range : ranges) {
            assertThat(read().survives()).isEqualTo(new Tolerance(1, 0, 0));
            audit.beginFor(drive(0));
            audit.finish(range);
        }

        put(30, SPREAD);
        countAll();
        assertThat(read().survives().disks()).isEqualTo(2);
        assertThat(takeAudits()).isEmpty();
    }

    @Test
    void aDriveThatWasAwayAfterARestoreCountsOnlyAfterItsOwnAudit() {
        put(30, SPREAD);
        readable.remove(0);
        countAll();
        sql("update catalogue set halted_at = now(); update catalogue set halted_at = null");
        for (AuditRange range : takeAudits()) {
            audit.finish(
                    range.toBuilder().addAbsentDriveIds(drive(0).toString()).build());
        }
        audit.beginPostponed(topology());
        assertThat(read().survives().disks()).isOne();
        assertThat(read().isCounting()).isFalse();

        connect(0, true);
        countAll();
        assertThat(read().survives().disks()).as("before the audit begins").isOne();
        audit.beginPostponed(topology());
        assertThat(read().survives().disks()).as("during the audit").isOne();

        takeAudits().forEach(audit::finish);
        audit.beginPostponed(topology());
        assertThat(read().survives().disks()).isEqualTo(2);
    }

    @Test
    void onlyTheFirstReportAboutALiveBlobIsANewFinding() {
        List<BlobLayout> blobs = put(2, SPREAD);
        CATALOGUE.deleteForGood(bucket, blobs.getFirst().blob().toString());
        List<ShardId> shards =
                blobs.stream().map(blob -> ShardId.of(blob.blob(), 0)).toList();

        assertThat(CATALOGUE.blobs.noteBrokenShards(drive(0), shards)).isOne();
        assertThat(CATALOGUE.blobs.noteBrokenShards(drive(0), shards)).isZero();
    }

    private List<AuditRange> takeAudits() {
        return Stream.generate(() -> audit.take(Duration.ofHours(1)))
                .limit(10)
                .flatMap(Optional::stream)
                .toList();
    }

    /** The truth comes from trying every set of failures. */
    @Test
    void neverPromisesMoreThanIsTrueAndBecomesExact() {
        Random random = Seed.random();
        List<BlobId> blobs =
                new ArrayList<>(put(30, SPREAD).stream().map(BlobLayout::blob).toList());
        for (int step = 0; step < 120; step++) {
            int drive = random.nextInt(9);
            List<Integer> drives = new ArrayList<>(IntStream.range(0, 9).boxed().toList());
            Collections.shuffle(drives, random);
            switch (random.nextInt(8)) {
                case 0 -> readable.remove(drive);
                case 1 -> drives.forEach(any -> connect(any, true));
                case 2 -> readable.put(drive, new Member(drive(drive), random.nextInt(9), random.nextInt(5), 0, true));
                case 3 ->
                    blobs.add(commit(start.plusSeconds(random.nextInt(40)), step < 60 ? SPREAD : drives.subList(0, 6))
                            .blob());
                case 4 -> swap(blobs.get(random.nextInt(30)), 0, step < 60 ? 2 : 5);
                case 5 -> {
                    countAll();
                    assertThat(read().survives()).as("step %d", step).isEqualTo(truth(blobs));
                }
                default -> slowCounter.advance(topology());
            }
            Tolerance promised = read().survives();
            assertThat(promised.min(truth(blobs))).as("step %d", step).isEqualTo(promised);
        }
    }

    private Tolerance truth(List<BlobId> blobs) {
        Map<DriveId, Member> members = topology().byId();
        return CATALOGUE.blobs.lookUp(blobs).values().stream()
                .map(blob -> ((BlobStatus.Live) blob)
                        .layout().shards().values().stream()
                                .map(shard -> members.get(shard.drive()))
                                .filter(Objects::nonNull)
                                .toList())
                .distinct()
                .map(drives -> new Tolerance(
                        survived(drives, Member::disk), survived(drives, Member::node), survived(drives, Member::zone)))
                .reduce(Tolerance::min)
                .orElseThrow();
    }

    private static int survived(List<Member> drives, ToIntFunction<Member> domain) {
        return IntStream.range(0, 1 << 9)
                .filter(failed -> drives.stream()
                                .filter(drive -> (failed & (1 << domain.applyAsInt(drive))) == 0)
                                .count()
                        < SCHEME.data())
                .map(failed -> Integer.bitCount(failed) - 1)
                .min()
                .orElseThrow();
    }

    private CensusStep countAll() {
        counter.advance(topology());
        return counter.advance(topology());
    }

    private BlobRedundancy read() {
        return new BlobRedundancy(new CensusReader(CATALOGUE.database, 1_000).read(topology(), Optional.empty()));
    }

    /** Returns the blobs in the order in which workers would lease their tasks. */
    private static List<BlobId> takeRequests() {
        return CATALOGUE.database.list((row, _) -> BlobId.parse(row.getString(1)), """
                with taken as (delete from outbox where type = 2 returning *)
                select subject from taken group by subject order by min(due), subject""");
    }

    private DriveTopology topology() {
        return new DriveTopology(List.copyOf(readable.values()), lost);
    }

    private void connect(int drive, boolean writable) {
        readable.put(drive, new Member(drive(drive), drive, drive / 3, 0, writable));
    }

    private void lose(int drive) {
        readable.remove(drive);
        lost.add(drive(drive));
    }

    private List<BlobLayout> put(int blobs, List<Integer> drives) {
        return IntStream.range(0, blobs)
                .mapToObj(_ -> commit(start.plusSeconds(++created), drives))
                .toList();
    }

    private BlobLayout commit(Instant began, List<Integer> drives) {
        BlobId id = BlobId.create(began);
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < drives.size(); slot++) {
            shards.put(slot, new ShardPlacement(drive(drives.get(slot)), ShardId.of(id, slot)));
        }
        BlobLayout layout = new BlobLayout(id, 100, SCHEME, 262_144, shards);
        CATALOGUE.commits.commit(RegionalCatalogue.commit(
                bucket, id.toString(), RegionalCatalogue.versionId(), 100, layout, WritePreconditions.NONE));
        return layout;
    }

    private static void swap(BlobId blob, int slot, int drive) {
        int version = CATALOGUE.database.value(
                Integer.class, "select placement_version from blob where blob_id = ?", blob.value());
        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(blob, slot, version, shardOn(drive))))
                .isTrue();
    }

    private static void damage(ShardPlacement shard) {
        CATALOGUE.blobs.noteBrokenShards(shard.drive(), List.of(shard.shard()));
    }

    private static ShardPlacement shardOn(int drive) {
        return new ShardPlacement(drive(drive), ShardId.create(Instant.now()));
    }

    private static DriveId drive(int number) {
        return new DriveId(new UUID(0x4000, number));
    }

    private static void sql(String statements) {
        CATALOGUE.jdbc.sql(statements).update();
    }

    private static CensusGroup group(Tolerance survives, Condition condition, BlobCount count) {
        return CensusGroup.newBuilder()
                .setSurvives(CensusProtoConverter.message(survives))
                .setCondition(condition)
                .setBlobs(count.blobs())
                .setBytes(count.bytes())
                .build();
    }
}
