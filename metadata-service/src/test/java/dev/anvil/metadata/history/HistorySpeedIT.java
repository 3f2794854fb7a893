package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.Preconditions;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures snapshots, branches and a restore in a large bucket, and how long a writer waits meanwhile. Needs
 * {@code -Danvil.benchmark=true}. {@code anvil.history.objects} and {@code anvil.history.deleted} set the sizes, which
 * are multiples of 1,000. The objects that are not deleted share their blobs, so that the bucket is filled sooner.
 */
@EnabledIfSystemProperty(named = "anvil.benchmark", matches = "true")
class HistorySpeedIT {
    private static final int OBJECTS = Integer.getInteger("anvil.history.objects", 1_000_000);
    private static final int DELETED = Integer.getInteger("anvil.history.deleted", 100_000);
    private static final int ROWS_PER_STATEMENT = 20_000;

    /** Of the writer, so that it leaves CPU time for the restore. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    /** The objects from a multiple of {@code :sharing} on are copies that share a blob. */
    private static final String FILL = """
            with blobs as (
                insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
                select ('00000000000070008' || lpad(to_hex(i), 15, '0'))::uuid, 1, now(), :sharing, 262144, 1, 0, 1,
                    decode(repeat('00000000000070008000000000000001', 2), 'hex')
                from generate_series(:first, :last, :sharing) as i
            ), usage as (insert into usage_delta select :bucket, n, n, n, 0 from (select :last - :first + 1 as n) as one)
            insert into object_version (
                bucket_id, version_id, commit_id, blob_id, size, ordinal, modified, part_count, latest, delete_marker,
                copied, key, etag)
            select :bucket, null_version(), ('00000000000170008' || lpad(to_hex(i), 15, '0'))::uuid,
                ('00000000000070008' || lpad(to_hex(i - i % :sharing), 15, '0'))::uuid, 1, 1, now(), 0, true, false,
                i % :sharing > 0, lpad((i / 1000)::text, 5, '0') || '/' || lpad((i % 1000)::text, 3, '0'),
                '0cc175b9c0f1b6a831c399e269772661'
            from generate_series(:first, :last) as i""";

    private final HistoryFixture history = new HistoryFixture();
    private final RegionalCatalogue catalogue = history.catalogue;
    private final BucketId bucket = history.bucket(Versioning.OFF);

    @AfterEach
    void close() {
        catalogue.close();
    }

    @Test
    void aLargeRestoreBlocksNoWriterForASecond() throws Exception {
        for (int first = 0; first < OBJECTS; first += ROWS_PER_STATEMENT) {
            catalogue
                    .jdbc
                    .sql(FILL)
                    .param("bucket", bucket.value())
                    .param("first", first)
                    .param("sharing", first < DELETED ? 1 : 1_000)
                    .param("last", Math.min(OBJECTS, first + ROWS_PER_STATEMENT) - 1)
                    .update();
        }
        AtomicInteger names = new AtomicInteger();
        BucketId snapshot = measure("snapshot", 9, () -> history.snapshot(bucket, "s" + names.incrementAndGet()));
        BucketId branch = measure("branch", 9, () -> history.branch(bucket));
        for (Map.Entry<String, BucketId> state :
                List.of(Map.entry("bucket", bucket), Map.entry("snapshot", snapshot), Map.entry("branch", branch))) {
            BucketId id = state.getValue();
            measure("look-up in the " + state.getKey(), 999, () -> catalogue.find(id, key(500)));
            for (String delimiter : List.of("", "/")) {
                measure(
                        (delimiter.isEmpty() ? "1,000 keys" : "1,000 prefixes") + " of the " + state.getKey(),
                        15,
                        () -> catalogue.listings.objects(new ListQuery(id, "", delimiter, "", 1_000)));
            }
        }
        for (int first = 0; first < DELETED; first += 1_000) {
            catalogue.deletions.deleteAll(
                    bucket,
                    IntStream.range(first, first + 1_000)
                            .mapToObj(i -> new DeletionRequest(new ObjectKey(key(i)), null, Preconditions.NONE))
                            .toList());
        }
        catalogue.usage.aggregate();

        UUID change = history.changes.start(BucketChangeRequest.restore(bucket, snapshot, "", false), null);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<BucketChange> restore =
                    threads.submit(() -> history.changes.await(bucket, change, Duration.ofHours(1)));
            long longest = 0;
            boolean visible = false;
            while (!restore.isDone()) {
                long began = System.nanoTime();
                catalogue.put(bucket, "written", 1);
                longest = Math.max(longest, System.nanoTime() - began);
                for (String key : List.of(key(0), key(DELETED - 1))) {
                    boolean found = history.find(bucket, key).isPresent();
                    assertThat(found || !visible)
                            .as("%s is visible like the other key", key)
                            .isTrue();
                    visible = found;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            BucketChange done = restore.get();
            System.out.printf(
                    "restore of %,d among %,d objects: visible after %d s, stored after %d s; longest put %d ms%n",
                    DELETED,
                    OBJECTS,
                    Duration.between(done.started(), done.published()).toSeconds(),
                    Duration.between(
                                    done.started(),
                                    history.histories.describe(bucket).now())
                            .toSeconds(),
                    longest / 1_000_000);
            assertThat(visible).isTrue();
            assertThat(done.added()).isEqualTo(DELETED);
            assertThat(Duration.ofNanos(longest)).isLessThan(Duration.ofSeconds(1));
        }
    }

    private static String key(int number) {
        return "%05d/%03d".formatted(number / 1_000, number % 1_000);
    }

    private static <T> T measure(String what, int runs, Supplier<T> operation) {
        long[] nanos = new long[runs];
        T result = operation.get();
        for (int run = 0; run < runs; run++) {
            long began = System.nanoTime();
            result = operation.get();
            nanos[run] = System.nanoTime() - began;
        }
        Arrays.sort(nanos);
        System.out.printf("%s: %.2f ms (median of %d)%n", what, nanos[runs / 2] / 1e6, runs);
        return result;
    }
}
