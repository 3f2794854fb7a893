package dev.anvil.metadata.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.database.IdleCache;
import dev.anvil.metadata.v1.LifecycleProgress;
import dev.anvil.metadata.v1.ShardRange;
import dev.anvil.metadata.v1.SweepProgress;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@RunsIn(Level.CI)
class ScanStoreIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();

    private final ScanStore scans = new ScanStore(CATALOGUE.database, RegionalCatalogue.RULES);
    private final BucketId bucket = CATALOGUE.bucket(Versioning.OFF);

    @BeforeEach
    void reset() {
        CATALOGUE.database.update("truncate blob, stray_shard, shard_summary, rebalance_range");
    }

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {5_100, 50_100})
    void secondPassReadsOnlyTheNewestBlobs(int blobs) {
        generate(blobs);
        assertThat(rowsReadByAPass(blobs)).isGreaterThan(blobs);
        assertThat(rowsReadByAPass(blobs)).isBetween(100L, 210L);

        CATALOGUE.database.update("delete from blob where blob_id < first_id_at(8)");
        assertThat(scans.summarize(0, true).getUntilMillis()).isEqualTo(5_001);
        assertThat(rowsReadByAPass(blobs - 7)).isBetween(100L, 210L);
    }

    @Test
    void summaryIsNotUsedAfterItHasExpiredOrTheClockWasSetBack() {
        generate(5_001);
        assertThat(scans.summarize(0, false).getClosed()).isTrue();
        CATALOGUE.database.update("update shard_summary set expires = computed");
        assertThat(scans.summarize(0, false).getStored()).isFalse();
        assertThat(scans.summarize(0, false).getStored()).isTrue();

        CATALOGUE.database.update("update shard_summary set computed = computed + interval '3 days'");
        CATALOGUE.database.call("select check_clock()");
        CATALOGUE.database.update("update shard_summary set computed = computed - interval '3 days'");
        assertThat(scans.summarize(0, false).getStored()).isFalse();
    }

    @Test
    void youngRangeHasTheRepairedShardInsteadOfTheLostOne() {
        assertThat(scans.summarize(0, false).getDrivesMap()).isEmpty();
        CATALOGUE.put(bucket, "k", 10);
        BlobLayout blob = CATALOGUE.get(bucket, "k").parts().getFirst().blob();
        ShardPlacement repaired = new ShardPlacement(DriveId.create(), ShardId.create(Instant.now()));
        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(blob.blob(), 0, 0, repaired)))
                .isTrue();

        List<ShardPlacement> listed = new ArrayList<>();
        scans.summarize(0, false)
                .getDrivesMap()
                .forEach((drive, summary) -> IdBytesConverter.shards(summary.getShardIdsList())
                        .forEach(shard -> listed.add(new ShardPlacement(DriveId.parse(drive), shard))));
        assertThat(listed)
                .contains(repaired)
                .containsExactlyInAnyOrderElementsOf(CATALOGUE
                        .get(bucket, "k")
                        .parts()
                        .getFirst()
                        .blob()
                        .shards()
                        .values());
    }

    @Test
    void sweepKeepsItsPositionUntilARestore() {
        DriveId drive = DriveId.create();
        scans.saveSweep(drive, SweepProgress.newBuilder().setFromMillis(7).build(), 0);
        assertThat(scans.sweep(drive).getProgress().getFromMillis()).isEqualTo(7);

        CATALOGUE.database.update("update catalogue set halted_at = now(); update catalogue set halted_at = null");
        assertThat(scans.sweep(drive).getProgress().getFromMillis()).isZero();
    }

    @Test
    void keysAreDueInTheirOrderUntilTheyAreRemovedOrForgotten() {
        LifecycleProgress progress =
                LifecycleProgress.newBuilder().setScannedKey("").build();
        scans.saveLifecycle(bucket, progress, Map.of("a", 1L, "b", 2L, "c", 3L, "d", Long.MAX_VALUE));
        scans.saveLifecycle(bucket, progress, Map.of("a", 4L, "b", 0L));
        assertThat(scans.lifecycle(bucket, 4).getDueKeysList()).containsExactly("c", "a");
        assertThat(scans.lifecycle(bucket, 4).getProgress()).isEqualTo(progress);

        CATALOGUE.database.call("select forget_lifecycle_keys('30 days', 10)");
        assertThat(scans.lifecycle(bucket, Long.MAX_VALUE).getDueKeysList()).containsExactly("d");
    }

    @Test
    void oldRangesTakeTurnsInRebalancingUnlessTheDrivesHaveChanged() {
        generate(3_000);
        assertThat(rebalancedRanges(1)).hasSize(30);
        assertThat(IntStream.range(0, 30).boxed().flatMap(_ -> rebalancedRanges(1).stream()))
                .hasSize(30)
                .doesNotHaveDuplicates();
        assertThat(rebalancedRanges(2)).hasSize(30);
        CATALOGUE.database.update("update rebalance_range set failed_blobs = 1 where number = 0");
        assertThat(rebalancedRanges(2)).hasSize(30);
    }

    /** Other tests share the server, so only a transaction keeps the snapshot unchanged. */
    @Test
    void pollIsRepeatedForAnotherRequestAfterAMinuteAndAfterACommit() {
        AtomicLong seconds = new AtomicLong();
        Supplier<Integer> poll = new AtomicInteger()::incrementAndGet;
        IdleCache<Integer> cache =
                new IdleCache<>(CATALOGUE.database, () -> Instant.ofEpochSecond(seconds.get()), result -> result > 1);
        int polls = CATALOGUE.database.transaction(_ -> {
            CATALOGUE.database.update("set transaction isolation level repeatable read");
            assertThat(Stream.of("a", "a", "a", "b").map(request -> cache.get(request, poll)))
                    .containsExactly(1, 2, 2, 3);
            seconds.set(60);
            return cache.get("b", poll);
        });
        CATALOGUE.put(bucket, "k", 10);

        assertThat(List.of(polls, cache.get("b", poll))).containsExactly(4, 5);
    }

    private static List<Integer> rebalancedRanges(long drivesHash) {
        CATALOGUE.database.call("select start_rebalancing(?, '0', 100)", drivesHash);
        return CATALOGUE.database.list(
                (row, _) -> row.getInt(1),
                "update rebalance_range set finished = true, scan_after = null where not finished returning number");
    }

    /** Blob n is created in the millisecond n, and has one shard. */
    private static void generate(int blobs) {
        CATALOGUE.database.update("""
                insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
                select id, 1, now(), 1, 1024, 1, 0, blob_live(), uuid_send(?) || uuid_send(id)
                from generate_series(1, ?) as n,
                    cast(lpad(to_hex(n), 12, '0') || '70008000000000000000' as uuid) as id""", DriveId.create().value(), blobs);
        CATALOGUE.database.update("analyze blob");
    }

    /** Includes the search for overdue reclaims. */
    private long rowsReadByAPass(int expectedShards) {
        String read = """
                select sum(pg_stat_get_xact_tuples_returned(oid))::bigint from pg_class where relname ~ '^blob'""";
        return CATALOGUE.database.transaction(_ -> {
            long before = CATALOGUE.database.value(Long.class, read);
            long shards = 0;
            ShardRange range = ShardRange.getDefaultInstance();
            do {
                range = scans.summarize(range.getUntilMillis(), false);
                shards += range.getDrivesMap().values().stream()
                        .mapToLong(ShardRange.OnDrive::getCount)
                        .sum();
            } while (range.getClosed());
            assertThat(shards).isEqualTo(expectedShards);
            CATALOGUE.database.call("select reclaim_overdue_blobs('7 days', 10)");
            return CATALOGUE.database.value(Long.class, read) - before;
        });
    }
}
