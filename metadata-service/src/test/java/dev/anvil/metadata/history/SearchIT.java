package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.FindFilter;
import dev.anvil.api.v1.FindRequest;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.listing.ObjectScanner;
import dev.anvil.metadata.v1.SearchCandidate;
import dev.anvil.metadata.v1.SearchRequest;
import dev.anvil.metadata.v1.SearchResponse;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Searches agree with listings in every kind of bucket, wherever their pages end. */
class SearchIT {
    private static final FindFilter ALL = filter("", false, false);
    private static final FindFilter DELETED = filter("", false, true);
    private static HistoryFixture history;
    private static ObjectScanner scanner;

    @BeforeAll
    static void start() {
        history = new HistoryFixture();
        scanner = new ObjectScanner(history.catalogue.database);
    }

    @AfterAll
    static void stop() {
        history.close();
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void searchAgreesWithListingsNowInThePastInABranchAndDuringARestore(Versioning versioning) {
        BucketId bucket = history.bucket(versioning);
        put(bucket, "a", "b/", "b/1", "b/c/2", "b/d", "c", "\uD83D\uDE00/e");
        BucketId past = history.snapshot(bucket, "before");
        history.catalogue.delete(bucket, "b/1");
        history.catalogue.put(bucket, "c", 70);
        put(bucket, "new", "newer");
        BucketId branch = history.branch(bucket);
        history.histories.setRetention(branch, Duration.ofDays(1));
        history.catalogue.delete(branch, "a");

        List.of(bucket, past, branch).forEach(SearchIT::assertAgreesWithListing);
        assertThat(keys(bucket, DELETED)).containsExactly("b/1");
        assertThat(keys(branch, DELETED)).containsExactly("a");

        UUID restore = history.changes.start(ChangeRequest.restore(bucket, past, "", false), null);
        for (BucketChange.State state : List.of(BucketChange.State.PREPARING, BucketChange.State.APPLYING)) {
            history.advanceWhile(state, bucket, restore);
            assertAgreesWithListing(bucket);
            assertThat(keys(bucket, DELETED)).containsExactly("new", "newer");
        }
    }

    private static void assertAgreesWithListing(BucketId bucket) {
        for (String prefix : List.of("", "b/")) {
            SortedMap<String, Long> listed = history.list(bucket, prefix, "", 1_000);
            Map<String, Long> sums = new HashMap<>();
            listed.forEach((key, size) -> sums.merge(
                    key.substring(0, Math.max(prefix.length(), key.indexOf('/', prefix.length()) + 1)),
                    size,
                    Long::sum));
            for (int maxKeys : List.of(1, 3, 100)) {
                assertThat(rows(bucket, prefix, ALL, null, maxKeys))
                        .map(row -> Map.entry(
                                row.getObject().getKey(), row.getObject().getSize()))
                        .containsExactlyElementsOf(listed.entrySet());
                List<SearchCandidate> runs = rows(bucket, prefix, ALL, 1, maxKeys);
                assertThat(runs.stream().mapToLong(SearchCandidate::getMatches).sum())
                        .isEqualTo(listed.size());
                assertThat(runs.stream()
                                .collect(Collectors.toMap(
                                        row -> row.getObject()
                                                .getKey()
                                                .substring(
                                                        0,
                                                        row.getObject()
                                                                .getKey()
                                                                .offsetByCodePoints(0, row.getFolderLength())),
                                        row -> row.getObject().getSize(),
                                        Long::sum)))
                        .isEqualTo(sums);
            }
        }
    }

    @Test
    void patternsHaveOnlyTwoWildcardsAndKnowTheCasesOfOtherAlphabets() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        put(bucket, "a%", "a*", "a\\", "a_", "ab/Übung.PDF");

        assertThat(keys(bucket, filter("a?", false, false))).containsExactly("a%", "a*", "a\\", "a_");
        Map.of("a%", "a%", "a_", "a_", "a\\*", "a*", "a\\\\", "a\\")
                .forEach((pattern, key) ->
                        assertThat(keys(bucket, filter(pattern, false, false))).containsExactly(key));
        assertThat(keys(bucket, filter("üB*.pdf", true, false))).containsExactly("ab/Übung.PDF");
        assertThat(keys(bucket, filter("*.pdf", false, false))).isEmpty();
    }

    @Test
    void pageEndsAfterItsKeysWithoutAMatchAndForAuthorizationWhateverMatches() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        put(bucket, "a", "b", "c", "d");
        FindFilter none = filter("z", false, false);

        assertThat(scanner.scan(bucket, request("", "", none, null).build(), 3, 2))
                .isEqualTo(SearchResponse.newBuilder()
                        .setSearched(3)
                        .setNextKey("c\1")
                        .build());
        for (FindFilter filter : List.of(ALL, none)) {
            assertThat(scanner.scan(
                                    bucket,
                                    request("", "", filter, 0)
                                            .setEachObject(true)
                                            .setWithTags(true)
                                            .build(),
                                    3,
                                    2)
                            .getNextKey())
                    .isEqualTo("b\1");
        }
    }

    @Test
    void attributesOfAnObjectWithAKeyOfTheClientMatchNoFilter() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        put(bucket, "plain", "sealed");
        history.catalogue.database.update(
                "update object_version set encryption = '{\"by\": \"customer\"}' where key = 'sealed'");
        FindFilter anyType = FindFilter.newBuilder().setContentType("*").build();

        assertThat(keys(bucket, anyType)).containsExactly("plain");
        assertThat(keys(bucket, ALL)).containsExactly("plain", "sealed");
    }

    @Test
    void pageReadsOnlyItsOwnRowsOfALargeBucket() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        String rowsRead =
                "select sum(idx_tup_fetch + seq_tup_read)::bigint from pg_stat_xact_user_tables where relname like 'object_version_%'";

        long read = history.catalogue.database.transaction(jdbc -> {
            jdbc.sql("""
                    insert into object_version (bucket_id, version_id, commit_id, size, ordinal, modified, part_count,
                        latest, delete_marker, copied, key, etag, since)
                    select ?, null_version(), gen_random_uuid(), 0, 1, now(), 0, true, false, false, i::text, '', now()
                    from generate_series(1, 5000) i""").param(bucket.value()).update();
            long before = history.count(rowsRead);
            scanner.scan(bucket, request("", "3", ALL, 0).build(), 100, 10);
            long after = history.count(rowsRead);
            jdbc.sql("delete from object_version where bucket_id = ? and latest")
                    .param(bucket.value())
                    .update();
            return after - before;
        });

        assertThat(read).isBetween(100L, 200L);
    }

    private static void put(BucketId bucket, String... keys) {
        List.of(keys).forEach(key -> history.catalogue.put(bucket, key, key.length()));
    }

    private static FindFilter filter(String name, boolean ignoreCase, boolean deleted) {
        return FindFilter.newBuilder()
                .setName(name)
                .setIgnoreCase(ignoreCase)
                .setDeleted(deleted)
                .build();
    }

    private static List<String> keys(BucketId bucket, FindFilter filter) {
        return rows(bucket, "", filter, null, 20).stream()
                .map(row -> row.getObject().getKey())
                .toList();
    }

    private static List<SearchCandidate> rows(
            BucketId bucket, String prefix, FindFilter filter, @Nullable Integer depth, int maxKeys) {
        List<SearchCandidate> rows = new ArrayList<>();
        for (String from = ""; from != null; ) {
            SearchResponse page =
                    scanner.scan(bucket, request(prefix, from, filter, depth).build(), maxKeys, 2);
            rows.addAll(page.getCandidatesList());
            from = page.getNextKey().isEmpty() ? null : page.getNextKey();
        }
        return rows;
    }

    private static SearchRequest.Builder request(
            String prefix, String from, FindFilter filter, @Nullable Integer depth) {
        FindRequest.Builder search = FindRequest.newBuilder().setPrefix(prefix).setFilter(filter);
        Optional.ofNullable(depth).ifPresent(search::setSumDepth);
        return SearchRequest.newBuilder().setSearch(search).setFromKey(from);
    }
}
