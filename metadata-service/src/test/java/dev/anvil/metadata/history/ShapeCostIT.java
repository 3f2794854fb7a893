package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.PointInTime;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Compares the pages that requests read in a small and a large catalogue, both with the worst shapes of buckets. */
@RunsIn(Level.CI)
class ShapeCostIT {
    private static final int SMALL = 2_000;
    private static final int LARGE = Integer.getInteger("anvil.objects", 20_000);
    private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");
    private static final Author ALICE = new Author("1", "alice", "KEY");

    /** The author "job" has written row i of a bucket i seconds after the start. */
    private static final String FILL = """
        insert into object_version (bucket_id, key, latest, delete_marker, version_id, commit_id, size, ordinal,
            modified, since, part_count, copied, etag, author)
        select :bucket, %s, id, id, i, (1000 * (:start + i)) << 20, at, at, 0, false, md5(''), '1:job:KEY'
        from generate_series(1, :rows) as i, to_timestamp(:start + i) as at, cast(lpad(i::text, 32, '0') as uuid) id""";

    private static final String MOVE_TO_HISTORY = """
        with gone as (delete from object_version o where bucket_id = ? and not latest returning o::object_version as v)
        insert into object_history (bucket_id, key, since, until, version)
        select (v).bucket_id, (v).key, (v).since, (v).since + '1 second',
            jsonb_populate_record(v, '{"latest": true, "removed_by": "1:job:KEY"}')
        from gone order by (v).since""";

    @Test
    void requestsReadNoMorePagesInALargeCatalogue() {
        Map<String, Long> small = pagesByRequest(SMALL);

        assertThat(pagesByRequest(LARGE).entrySet())
                .allSatisfy(large -> assertThat(large.getValue())
                        // An index may have one more level.
                        .isBetween(1L, 2 * small.getOrDefault(large.getKey(), 0L) + 10));
    }

    private static Map<String, Long> pagesByRequest(int rows) {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            // The snapshot of an automatic analysis would keep the vacuum below from removing dead rows.
            catalogue.database.update(catalogue.database.value(String.class, """
        select string_agg(format('alter table %I set (autovacuum_enabled = off)', relname), ';') from pg_class
        where relnamespace = 'public'::regnamespace and relkind = 'r'"""));
            String numberedKey = "'f/' || lpad(i::text, 8, '0')";
            Map<String, BucketId> shapes = new TreeMap<>(Map.of(
                    "folder", fill(catalogue, Versioning.OFF, numberedKey + ", true, false", rows),
                    "markers", fill(catalogue, Versioning.ENABLED, numberedKey + ", true, true", rows),
                    "versions", fill(catalogue, Versioning.ENABLED, "'f/key', i = :rows, false", rows)));
            BucketId overwritten = fill(catalogue, Versioning.OFF, "'f/key', i = :rows, false", rows);
            catalogue.database.update(MOVE_TO_HISTORY, overwritten.value());
            shapes.put("overwrites", overwritten);
            catalogue.database.update("""
        with added as (
            insert into bucket (bucket_id, versioning) select md5(i::text)::uuid, 0 from generate_series(1, ?) as i
            returning bucket_id)
        insert into bucket_usage select bucket_id, 1, 1, 1, 0 from added""", Math.min(rows / 2, 10_000));
            catalogue.database.update("""
        insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
        select rpad(lpad(i::text, 12, '0'), 32, '0')::uuid, 1, now(), 1, 4096, 1, 0, blob_live(), sha256('')
        from generate_series(1, ?) as i""", rows);
            catalogue.database.update("vacuum analyze");
            // A mass deletion that the statistics do not show yet.
            catalogue.database.update("update blob set state = blob_dead(), refs = 0, dead_at = now()");
            return catalogue.database.transaction(_ -> measure(catalogue, shapes, rows));
        }
    }

    private static Map<String, Long> measure(RegionalCatalogue catalogue, Map<String, BucketId> shapes, int rows) {
        Map<String, Long> pages = new TreeMap<>();
        shapes.forEach((shape, bucket) -> requests(catalogue, bucket, rows)
                .forEach((name, request) -> pages.put(
                        shape + ": " + name, pagesRead(catalogue, rows + " " + shape + ": " + name, request))));
        for (String shape : List.of("versions", "overwrites")) {
            BucketId bucket = Objects.requireNonNull(shapes.get(shape));
            long read = pagesRead(
                    catalogue,
                    rows + " " + shape + ": undo of all edits",
                    () -> assertThat(previewUndo(catalogue, bucket, 10)).containsExactly(10L));
            assertThat(read)
                    .as("an undo reads the pages of its period about once")
                    .isLessThan(rows / 10 + 500);
        }
        return pages;
    }

    /** The pages of listings and searches are shorter than in a service, so that the small catalogue fills them. */
    private static Map<String, Runnable> requests(RegionalCatalogue catalogue, BucketId bucket, int rows) {
        Map<String, Runnable> requests = new LinkedHashMap<>();
        requests.put("put", () -> catalogue.commits.commit(RegionalCatalogue.commitBy(ALICE, bucket, "f/key", 1)));
        requests.put("get", () -> catalogue.get(bucket, "f/key"));
        requests.put("usage", () -> catalogue.usage.of(List.of(bucket)));
        for (String call : List.of(
                "pack_objects(:bucket, 'f/', '/', '', 100)",
                "list_objects(:bucket, '', '/', '', 100, 500)",
                "list_objects(:bucket, 'f/', '', '', 100, 500)",
                "list_versions(:bucket, 'f/', '/', '', null, 100, null)",
                "list_versions(:bucket, '', '', 'f/key', '00000000000000000000000000000200', 100, null)",
                "note_broken_shards(:bucket, array[:bucket], '1 minute')",
                "garbage_shards(:bucket, array[:bucket], '{epoch}', '1 day')",
                "forget_shards(array[:bucket], array[:bucket], array[:bucket])",
                "list_edits(:bucket, 'f/key', 100)",
                "visible_version(:bucket, :past, 'f/key', null)",
                "list_layers(:bucket, :past, 'f/', '/', '', 100, 500)",
                "search_objects(:bucket, null, '', '', '{\"deleted\": false}', 1, false, false, 500, 100, 9999)",
                "search_objects(:bucket, null, '', '', '{\"deleted\": true}', null, false, false, 500, 100, 9999)")) {
            requests.put(
                    call,
                    () -> catalogue
                            .jdbc
                            .sql("select * from " + call)
                            .param("bucket", bucket.value())
                            .param("past", START.plusSeconds(10).toString())
                            .query()
                            .listOfRows());
        }
        requests.put("undo of recent edits", () -> previewUndo(catalogue, bucket, rows - 50));
        requests.put("delete", () -> catalogue.delete(bucket, "f/key"));
        return requests;
    }

    /** Returns the sizes of the objects that the first step would bring back. */
    private static List<Long> previewUndo(RegionalCatalogue catalogue, BucketId bucket, int afterRow) {
        var period = new ChangeRequest.UndoFilter("job", new PointInTime.Time(START.plusSeconds(afterRow)), null);
        return catalogue
                .jdbc
                .sql("select size from preview_differences(" + ChangeRequest.SQL + ", '', 1000) where kind <> ''")
                .params(ChangeRequest.undo(bucket, period, "", false).parameters())
                .query((row, _) -> row.getLong(1))
                .list();
    }

    private static BucketId fill(RegionalCatalogue catalogue, Versioning versioning, String keyLatestMarker, int rows) {
        // The id decides which buckets share a partition.
        BucketId bucket = new BucketId(
                new UUID(keyLatestMarker.hashCode(), versioning.name().hashCode()));
        catalogue.buckets.create(bucket, versioning);
        catalogue.database.update("update bucket set history_from = 'epoch' where bucket_id = ?", bucket.value());
        catalogue
                .jdbc
                .sql(FILL.formatted(keyLatestMarker))
                .params(Map.of("bucket", bucket.value(), "start", START.getEpochSecond(), "rows", rows))
                .update();
        return bucket;
    }

    /** Planning reads pages too, so the least of three runs counts. The counters are those of the open transaction. */
    private static long pagesRead(RegionalCatalogue catalogue, String name, Runnable request) {
        String counter = """
        select sum(pg_stat_get_xact_blocks_fetched(oid))::bigint from pg_class
        where relnamespace = 'public'::regnamespace""";
        long pages = Long.MAX_VALUE;
        long nanos = Long.MAX_VALUE;
        for (int run = 0; run < 3; run++) {
            long before = catalogue.database.value(Long.class, counter);
            long started = System.nanoTime();
            request.run();
            nanos = Math.min(nanos, System.nanoTime() - started);
            pages = Math.min(pages, catalogue.database.value(Long.class, counter) - before);
        }
        System.out.printf("%6d pages %5d ms  %s%n", pages, nanos / 1_000_000, name);
        return pages;
    }
}
