package dev.anvil.metadata.listing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The cost of a page depends on the page only. It is measured in rows that PostgreSQL reads from its indexes, which
 * does not depend on the load of the machine.
 */
class ListingCostIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final int KEYS = 100_000;
    private static final int IN_ONE_FOLDER = 50_000;
    private static final int VERSIONS = 5_000;
    private static final int PAGE = 1_000;
    /** Rows are fetched in batches, so a page may read some rows that it does not need. */
    private static final long MOST_ROWS = PAGE + 200;

    private static final BucketId BUCKET = CATALOGUE.bucket(Versioning.OFF);

    @BeforeAll
    static void createManyKeys() {
        fill("'plain-' || lpad(i::text, 8, '0')", KEYS);
        fill("'folder/' || lpad(i::text, 8, '0')", IN_ONE_FOLDER);
        fill("'many/' || lpad((i / 5)::text, 8, '0') || '/' || i % 5", KEYS);
        for (String key : new String[] {"versions-a", "versions-z"}) {
            CATALOGUE.put(BUCKET, key, 1);
        }
        CATALOGUE.buckets.setVersioning(BUCKET, Versioning.ENABLED);
        CATALOGUE
                .jdbc
                .sql("""
                        insert into object_version (bucket_id, version_id, commit_id, size, ordinal, modified, part_count,
                            latest, delete_marker, copied, key, etag, since)
                        select :bucket, gen_random_uuid(), gen_random_uuid(), 0, i, now(), 0, i = :last, false, false,
                            'versions-m', md5(''), now()
                        from generate_series(1, :last) as i""")
                .param("bucket", BUCKET.value())
                .param("last", VERSIONS)
                .update();
        CATALOGUE.jdbc.sql("analyze").update();
    }

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @Test
    void costDoesNotDependOnThePositionInTheBucket() {
        for (String after : new String[] {"", "plain-00050000", "plain-00098000", "many/00010000/"}) {
            assertThat(rowsRead(new ListQuery(BUCKET, "", "", after, PAGE), PAGE))
                    .isBetween((long) PAGE, MOST_ROWS);
        }
    }

    @Test
    void skipsKeysUnderACommonPrefix() {
        assertThat(rowsRead(new ListQuery(BUCKET, "", "/", "", PAGE), PAGE)).isBetween((long) PAGE, MOST_ROWS);
        assertThat(rowsRead(new ListQuery(BUCKET, "", "/", "many", 1), 1)).isBetween(1L, 200L);
    }

    @Test
    void listsAFolderWithManyFolders() {
        assertThat(rowsRead(new ListQuery(BUCKET, "many/", "/", "many/00015000/", PAGE), PAGE))
                .isBetween((long) PAGE, MOST_ROWS);
    }

    @Test
    void skipsDeletedKeysUnderACommonPrefix() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        CATALOGUE.put(bucket, "logs/", 1);
        fill(bucket, "'logs/' || lpad(i::text, 8, '0')", true, IN_ONE_FOLDER);
        CATALOGUE.put(bucket, "notes", 1);
        assertThat(rowsRead(new ListQuery(bucket, "", "/", "", PAGE), 2)).isBetween(2L, 200L);
    }

    /** Each page reads a limited number of rows. The following pages find the key after the delete markers. */
    @Test
    void folderOfDeletedKeysTakesSeveralPages() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        fill(bucket, "'logs/' || lpad(i::text, 8, '0')", true, IN_ONE_FOLDER);
        CATALOGUE.put(bucket, "logs/z", 1);
        CATALOGUE.put(bucket, "notes", 1);
        List<ListEntry> entries = new ArrayList<>();
        String after = "";
        boolean more = true;
        int pages = 0;
        while (more) {
            long before = read();
            ObjectPage page = CATALOGUE.listings.objects(new ListQuery(bucket, "", "/", after, PAGE));
            assertThat(read() - before).isLessThan(ObjectLister.MAX_SKIPPED_MARKERS + 1_000);
            entries.addAll(page.entries());
            after = page.nextAfter();
            more = page.more();
            pages++;
        }
        assertThat(entries).hasSize(2).first().isEqualTo(new CommonPrefix("logs/"));
        assertThat(pages).isEqualTo(3);
    }

    @Test
    void manyVersionsOfAKeyDoNotSlowDownOthers() {
        assertThat(rowsRead(new ListQuery(BUCKET, "versions-", "", "", 10), 3)).isBetween(3L, 100L);
        long before = read();
        assertThat(CATALOGUE
                        .listings
                        .versions(new VersionQuery(BUCKET, "versions-", "", "versions-m", "", 10))
                        .entries())
                .hasSize(1);
        assertThat(CATALOGUE.get(BUCKET, "versions-z").size()).isEqualTo(1);
        assertThat(read() - before).isBetween(2L, 100L);
    }

    private static long rowsRead(ListQuery query, int entries) {
        // A thread always gets the same connection, whose statistics are flushed immediately.
        long before = read();
        assertThat(CATALOGUE.listings.objects(query).entries()).hasSize(entries);
        return read() - before;
    }

    private static long read() {
        CATALOGUE
                .jdbc
                .sql("select pg_stat_force_next_flush()")
                .query((_, _) -> 0)
                .single();
        return CATALOGUE
                .jdbc
                .sql("select sum(idx_tup_read) from pg_stat_user_indexes")
                .query(Long.class)
                .single();
    }

    private static void fill(String key, int count) {
        fill(BUCKET, key, false, count);
    }

    private static void fill(BucketId bucket, String key, boolean deleted, int count) {
        CATALOGUE
                .jdbc
                .sql("""
                        insert into object_version (bucket_id, version_id, commit_id, size, ordinal, modified, part_count,
                            latest, delete_marker, copied, key, etag, since)
                        select ?, null_version(), gen_random_uuid(), 0, 1, now(), 0, true, ?, false, %s, md5(''), now()
                        from generate_series(0, ? - 1) as i""".formatted(key))
                .params(bucket.value(), deleted, count)
                .update();
    }
}
