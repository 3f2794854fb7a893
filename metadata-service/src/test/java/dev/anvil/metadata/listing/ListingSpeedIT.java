package dev.anvil.metadata.listing;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * Measures the time for a page of 1,000 keys at different positions.
 * {@code -Danvil.listing.keys=10000000} sets the size of the bucket.
 */
@RunsIn(Level.BY_HAND)
class ListingSpeedIT {
    private static final int KEYS = Integer.getInteger("anvil.listing.keys", 1_000_000);
    private static final int FOLDERS = Integer.getInteger("anvil.listing.folders", KEYS / 2);
    private static final int AT_ONCE = 100_000;
    private static final int PAGE = 1_000;
    private static final int WARM_UP = 100;
    private static final int ROUNDS = 101;
    private static final int VERSIONS = 5_000;

    @Test
    void measuresPages() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            BucketId flat = catalogue.bucket(Versioning.OFF);
            BucketId folders = catalogue.bucket(Versioning.OFF);
            fill(catalogue, flat, "'key-' || lpad(i::text, 9, '0')", KEYS);
            fill(catalogue, folders, "lpad((i / 2)::text, 9, '0') || '/' || i % 2", 2 * FOLDERS);
            catalogue.jdbc.sql("analyze object_version").update();
            for (int percent : new int[] {0, 50, 99}) {
                String key = "key-%09d".formatted((long) KEYS * percent / 100);
                measure(
                        catalogue,
                        "%,d keys, at %d %%".formatted(KEYS, percent),
                        new ListQuery(flat, "", "", key, PAGE));
                String folder = "%09d/".formatted((long) FOLDERS * percent / 100);
                measure(
                        catalogue,
                        "%,d folders, delimiter, at %d %%".formatted(FOLDERS, percent),
                        new ListQuery(folders, "", "/", folder, PAGE));
            }
            neighboursOfManyVersions(catalogue);
            long bytes = catalogue.jdbc.sql("""
                            select sum(pg_total_relation_size(inhrelid)) from pg_inherits
                            where inhparent = 'object_version'::regclass""").query(Long.class).single();
            System.out.printf("%d bytes a version, indexes included%n", bytes / (KEYS + 2L * FOLDERS));
        }
    }

    /** The times include PostgreSQL and the conversion to the entries of a page. */
    @Test
    void comparesPackedPagesWithRows() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            String number = "lpad(i::text, 9, '0')";
            comparePackedWithRows(catalogue, "keys", number, PAGE, "");
            comparePackedWithRows(catalogue, "keys, with a delimiter", number, PAGE, "/");
            comparePackedWithRows(
                    catalogue, "keys and 20 folders", number + " || repeat('/k', (i % 50 = 0)::integer)", PAGE, "/");
            comparePackedWithRows(catalogue, "folders of 50 keys", "i / 50 || '/' || i % 50", 50 * PAGE, "/");
            comparePackedWithRows(catalogue, "folders of one key", number + " || '/k'", PAGE, "/");
        }
    }

    private static void comparePackedWithRows(
            RegionalCatalogue catalogue, String what, String key, int keys, String delimiter) {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        fill(catalogue, bucket, key, keys);
        catalogue.jdbc.sql("""
                        update object_version
                        set checksums = 'CRC32:AAAAAAAAAAAAAAAAAAAAAA=='
                        where bucket_id = ?""").param(bucket.value()).update();
        catalogue.jdbc.sql("vacuum analyze object_version").update();
        ListQuery query = new ListQuery(bucket, "", delimiter, "", PAGE);
        measure(catalogue, what + ", packed", query);
        measure(what + ", as rows", () -> catalogue.listings.lister().objects(query));
    }

    /** Compares a page with a key that was overwritten many times with the same page without this key. */
    private static void neighboursOfManyVersions(RegionalCatalogue catalogue) {
        BucketId bucket = catalogue.bucket(Versioning.ENABLED);
        fill(catalogue, bucket, "'key-' || lpad(i::text, 9, '0')", 2 * PAGE);
        ListQuery page = new ListQuery(bucket, "", "", "key-000000499", PAGE);
        VersionQuery versions = new VersionQuery(bucket, "", "", "key-000001001", "", PAGE);
        measure(catalogue, "a page of keys, one version each", page);
        measure("a page of versions, one version each", () -> catalogue.listings.versions(versions));
        for (int version = 0; version < VERSIONS; version++) {
            catalogue.put(bucket, "key-000001000", 1);
        }
        measure(catalogue, "a page of keys, %,d versions of one of them".formatted(VERSIONS), page);
        measure("a page of versions behind them", () -> catalogue.listings.versions(versions));
        measure("a lookup of its neighbour", () -> catalogue.get(bucket, "key-000001001"));
        measure("a lookup of the key itself", () -> catalogue.get(bucket, "key-000001000"));
    }

    private static void measure(RegionalCatalogue catalogue, String what, ListQuery query) {
        measure(what, () -> catalogue.listings.objects(query));
    }

    private static void measure(String what, Runnable page) {
        for (int round = 0; round < WARM_UP; round++) {
            page.run();
        }
        long[] nanos = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long began = System.nanoTime();
            page.run();
            nanos[round] = System.nanoTime() - began;
        }
        Arrays.sort(nanos);
        System.out.printf(
                "%-45s median %5.1f ms, worst of %d %5.1f ms%n",
                what, nanos[ROUNDS / 2] / 1e6, ROUNDS, nanos[ROUNDS - 1] / 1e6);
    }

    private static void fill(RegionalCatalogue catalogue, BucketId bucket, String key, int count) {
        for (int from = 0; from < count; from += AT_ONCE) {
            catalogue
                    .jdbc
                    .sql("""
                            insert into object_version (bucket_id, version_id, commit_id, size, ordinal, modified,
                                part_count, latest, delete_marker, copied, key, etag, since)
                            select ?, null_version(), gen_random_uuid(), 0, 1, now(), 0, true, false, false, %s,
                                md5(i::text), now()
                            from generate_series(?, ?) as i""".formatted(key))
                    .params(bucket.value(), from, Math.min(count, from + AT_ONCE) - 1)
                    .update();
        }
    }
}
