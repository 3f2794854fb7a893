package dev.anvil.metadata.history;

import static dev.anvil.runtime.message.ProtoTimestamps.instant;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Measures snapshots, branches, a restore and a merge in a large bucket, and how long a writer waits meanwhile.
 * {@code anvil.history.objects} and {@code anvil.history.changed} set the sizes, which are multiples of 1,000. The
 * objects that do not change share their blobs, so that the bucket is filled sooner.
 */
@RunsIn(Level.MODELS)
class HistorySpeedIT {
    private static final int OBJECTS = Integer.getInteger("anvil.history.objects", 1_000_000);
    private static final int CHANGED = Integer.getInteger("anvil.history.changed", 100_000);
    private static final int KEYS_PER_FOLDER = 1_000;
    private static final int PUTS_PER_LISTING = 50;
    private static final int ROWS_PER_STATEMENT = 20_000;

    /** Of the writer, so that it leaves CPU time for the change. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    /** The objects from a multiple of {@code :sharing} on are copies that share a blob. */
    private static final String FILL = """
            with blobs as (
                insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
                select ('00000000000070008' || lpad(to_hex(i), 15, '0'))::uuid, 1, now(), :sharing, 262144, 1, 0, 1,
                    decode(repeat('00000000000070008000000000000001', 2), 'hex')
                from generate_series(:first, :last, :sharing) as i
            ), usage as (
                insert into usage_delta (bucket_id, objects, versions, bytes, pending_bytes, metadata_bytes)
                select :bucket, n, n, n, 0, n * metadata_size('00000/000', null, null)
                from (select :last - :first + 1 as n) as one)
            insert into object_version (
                bucket_id, version_id, commit_id, blob_id, size, ordinal, modified, part_count, latest, delete_marker,
                copied, key, etag, since)
            select :bucket, null_version(), ('00000000000170008' || lpad(to_hex(i), 15, '0'))::uuid,
                ('00000000000070008' || lpad(to_hex(i - i % :sharing), 15, '0'))::uuid, 1, 1, now(), 0, true, false,
                i % :sharing > 0, lpad((i / 1000)::text, 5, '0') || '/' || lpad((i % 1000)::text, 3, '0'),
                '0cc175b9c0f1b6a831c399e269772661', now()
            from generate_series(:first, :last) as i""";

    /** The rows that clients leave in a branch. Of ten keys, they delete one, add one, and overwrite the others. */
    private static final String CHANGE_BRANCH = """
            with changed as (
                select i, i % 10 = 0 as deleted,
                    case when i % 10 > 0 then ('00000000000270008' || lpad(to_hex(i), 15, '0'))::uuid end as blob_id
                from generate_series(:first, :last) as i
            ), blobs as (
                insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
                select blob_id, 2, now(), 1, 262144, 1, 0, 1, decode(repeat('00000000000070008000000000000001', 2), 'hex')
                from changed where not deleted
            ), usage as (
                insert into usage_delta (bucket_id, objects, versions, bytes, pending_bytes, metadata_bytes)
                select :bucket, count(blob_id), count(blob_id), 2 * count(blob_id), 0,
                    sum(metadata_size('00000/000', null, null) + (i % 10 = 1)::integer)
                from changed)
            insert into object_version (
                bucket_id, version_id, commit_id, blob_id, size, ordinal, modified, part_count, latest, delete_marker,
                copied, key, etag, since)
            select :bucket, null_version(), ('00000000000370008' || lpad(to_hex(i), 15, '0'))::uuid, blob_id,
                case when deleted then 0 else 2 end, 1, now(), 0, true, deleted, false,
                lpad((i / 1000)::text, 5, '0') || '/' || lpad((i % 1000)::text, 3, '0')
                    || case when i % 10 = 1 then '+' else '' end,
                '187ef4436122d1cc2f40dc2b92f0eba0', now()
            from changed""";

    /** A state of the keys that change. */
    private enum State {
        FILLED,
        DELETED,
        MERGED;

        /** Returns the objects that belong to a number of {@link #FILL}, as keys with sizes. */
        List<String> objects(int number) {
            String key = key(number);
            return switch (this) {
                case FILLED -> List.of(key + " 1");
                case DELETED -> List.of();
                case MERGED ->
                    switch (number % 10) {
                        case 0 -> List.of();
                        case 1 -> List.of(key + " 1", key + "+ 2");
                        default -> List.of(key + " 2");
                    };
            };
        }

        Optional<String> object(int number) {
            return objects(number).stream().findFirst();
        }

        List<String> folder(int folder) {
            return IntStream.range(0, KEYS_PER_FOLDER)
                    .mapToObj(i -> objects(folder * KEYS_PER_FOLDER + i))
                    .flatMap(List::stream)
                    .toList();
        }
    }

    private final HistoryFixture history = new HistoryFixture();
    private final RegionalCatalogue catalogue = history.catalogue;
    private final BucketId bucket = history.bucket(Versioning.OFF);

    @BeforeEach
    void fill() {
        insert(FILL, bucket, 0, CHANGED, 1);
        insert(FILL, bucket, CHANGED, OBJECTS, KEYS_PER_FOLDER);
    }

    @AfterEach
    void close() {
        catalogue.close();
    }

    @Test
    void aLargeRestoreBlocksNoWriterForASecond() throws Exception {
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
        for (int first = 0; first < CHANGED; first += 1_000) {
            catalogue.deletions.deleteAll(
                    bucket,
                    IntStream.range(first, first + 1_000)
                            .mapToObj(i -> new DeletionRequest(new ObjectKey(key(i)), null, WritePreconditions.NONE))
                            .toList());
        }
        catalogue.usage.aggregate();
        examineRemovals("without versioning");
        assertThat(history.histories.describe(bucket).getMassDeletion().getObjects())
                .isEqualTo(CHANGED);

        BucketChange restore = observe(ChangeRequest.restore(bucket, snapshot, "", false), State.DELETED, State.FILLED);

        assertThat(restore.getAdded()).isEqualTo(CHANGED);
    }

    @Test
    void aLargeMergeBlocksNoWriterForASecond() throws Exception {
        BucketId branch = history.branch(bucket);
        insert(CHANGE_BRANCH, branch, 0, CHANGED, 1);
        catalogue.usage.aggregate();

        BucketChange merge = observe(ChangeRequest.merge(bucket, branch, false), State.FILLED, State.MERGED);

        assertThat(List.of(merge.getAdded(), merge.getReplaced(), merge.getDeleted()))
                .containsExactly(CHANGED / 10L, CHANGED * 8L / 10, CHANGED / 10L);
    }

    @Test
    void theExaminationOfManyVersionsTakesLimitedTime() {
        catalogue.buckets.setVersioning(bucket, Versioning.ENABLED);
        catalogue.database.update("""
                insert into object_version (
                    bucket_id, version_id, commit_id, size, ordinal, modified, part_count, latest, delete_marker,
                    copied, key, etag, since)
                select bucket_id, commit_id, gen_random_uuid(), 0, 0, modified, 0, false, true, false, key, etag, since
                from object_version where bucket_id = ? limit ?""", bucket.value(), CHANGED);
        IntStream.range(0, 1_100).forEach(_ -> catalogue.put(bucket, "status.json", 1));
        catalogue.usage.aggregate();

        examineRemovals("with versioning");

        assertThat(history.histories.describe(bucket).hasMassDeletion()).isFalse();
    }

    private void examineRemovals(String kind) {
        long began = System.nanoTime();
        catalogue.database.call("select examine_removals(?)", bucket.value());
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        System.out.printf("examination of removals %s: %d ms%n", kind, took.toMillis());
        Latency.assertAtMost("The examination", took, Duration.ofSeconds(3));
    }

    /** Runs a change while a client writes, and reads the first, the last and any other of the folders that change. */
    private BucketChange observe(ChangeRequest request, State before, State after) throws Exception {
        int folders = CHANGED / KEYS_PER_FOLDER;
        Random random = new Random(1);
        UUID id = history.changes.start(request, null);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<BucketChange> change = threads.submit(() -> history.changes.await(bucket, id, Duration.ofHours(1)));
            long longest = 0;
            int puts = 0;
            boolean visible = false;
            for (; !change.isDone(); puts++) {
                long began = System.nanoTime();
                catalogue.put(bucket, "written", 1);
                longest = Math.max(longest, System.nanoTime() - began);
                for (int number : List.of(0, random.nextInt(CHANGED), CHANGED - 1)) {
                    visible = isNew(visible, lookUp(key(number)), before.object(number), after.object(number));
                }
                if (puts % PUTS_PER_LISTING == 0) {
                    int folder = random.nextInt(folders);
                    visible = isNew(visible, list(folder), before.folder(folder), after.folder(folder));
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            BucketChange done = change.get();
            System.out.printf(
                    "%s of %,d among %,d objects: visible after %d s, stored after %d s; longest of %,d puts %d ms%n",
                    request.kind(),
                    CHANGED,
                    OBJECTS,
                    Duration.between(
                                    instant(done.getStarted()),
                                    ((PointInTime.Time) PointInTime.parse(done.getPublishedAt())).value())
                            .toSeconds(),
                    Duration.between(
                                    instant(done.getStarted()),
                                    instant(history.histories.describe(bucket).getNow()))
                            .toSeconds(),
                    puts,
                    longest / 1_000_000);
            assertThat(visible).isTrue();
            Latency.assertAtMost("The slowest write", Duration.ofNanos(longest), Duration.ofSeconds(1));
            return done;
        }
    }

    /** Requires the old or the new state, and the new one if an earlier read has seen it. */
    private static <T> boolean isNew(boolean visible, T seen, T before, T after) {
        assertThat(seen).isIn(visible ? List.of(after) : List.of(before, after));
        return visible || !seen.equals(before);
    }

    private Optional<String> lookUp(String key) {
        return history.find(bucket, key).map(object -> key + " " + object.size());
    }

    /** A folder fits into one page in each state. */
    private List<String> list(int folder) {
        return catalogue
                .listings
                .objects(new ListQuery(bucket, "%05d/".formatted(folder), "", "", 1_000))
                .entries()
                .stream()
                .map(ObjectSummary.class::cast)
                .map(object -> object.key().value() + " " + object.size())
                .toList();
    }

    private void insert(String statement, BucketId target, int from, int below, int sharing) {
        for (int first = from; first < below; first += ROWS_PER_STATEMENT) {
            catalogue
                    .jdbc
                    .sql(statement)
                    .param("bucket", target.value())
                    .param("first", first)
                    .param("sharing", sharing)
                    .param("last", Math.min(below, first + ROWS_PER_STATEMENT) - 1)
                    .update();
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
