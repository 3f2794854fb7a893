package dev.anvil.console.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.FindFilter;
import dev.anvil.api.v1.FindRequest;
import dev.anvil.api.v1.FindResponse;
import dev.anvil.api.v1.FoundObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

class FolderSearchTest {

    private final NavigableSet<String> keys = new TreeSet<>();
    private int requests;

    /** Objects have two bytes. A token is the position of the next entry. */
    private final S3Client s3 = new S3Client() {
        @Override
        public ListObjectsV2Response listObjectsV2(ListObjectsV2Request request) {
            requests++;
            List<String> entries = keys.tailSet(Objects.requireNonNullElse(request.startAfter(), ""), false).stream()
                    .filter(key -> key.startsWith(request.prefix()))
                    .map(key -> isRolledUp(key, request)
                            ? key.substring(0, key.indexOf('/', request.prefix().length()) + 1)
                            : key)
                    .distinct()
                    .toList();
            int start = request.continuationToken() == null ? 0 : Integer.parseInt(request.continuationToken());
            int end = Math.min(entries.size(), start + request.maxKeys());
            List<String> page = entries.subList(start, end);
            return ListObjectsV2Response.builder()
                    .commonPrefixes(page.stream()
                            .filter(key -> isRolledUp(key, request))
                            .map(key -> CommonPrefix.builder().prefix(key).build())
                            .toList())
                    .contents(page.stream()
                            .filter(key -> !isRolledUp(key, request))
                            .map(key -> S3Object.builder()
                                    .key(key)
                                    .size(2L)
                                    .lastModified(Instant.EPOCH)
                                    .build())
                            .toList())
                    .nextContinuationToken(end < entries.size() ? Integer.toString(end) : null)
                    .build();
        }

        private static boolean isRolledUp(String key, ListObjectsV2Request request) {
            return request.delimiter() != null
                    && key.indexOf('/', request.prefix().length()) >= 0;
        }

        @Override
        public String serviceName() {
            return "s3";
        }

        @Override
        public void close() {}
    };

    /** Knows only the patterns for plain texts. A page has 1,000 keys, and its token is the number of earlier ones. */
    private FindResponse find(FindRequest request) {
        requests++;
        int start = request.getPageToken().isEmpty() ? 0 : Integer.parseInt(request.getPageToken());
        List<String> page = keys.stream()
                .filter(key -> key.startsWith(request.getPrefix()))
                .skip(start)
                .limit(1_000)
                .toList();
        String text = request.getFilter().getPath().replace("*", "").toLowerCase(Locale.ROOT);
        return FindResponse.newBuilder()
                .addAllObjects(page.stream()
                        .filter(key -> key.toLowerCase(Locale.ROOT).contains(text))
                        .map(key -> FoundObject.newBuilder().setKey(key).build())
                        .toList())
                .setSearched(page.size())
                .setNextPageToken(page.size() < 1_000 ? "" : Integer.toString(start + 1_000))
                .build();
    }

    private FolderListing part(String prefix, String text, String after) {
        return new FolderSearch(query(prefix, text, SortOrder.NAME), s3, this::find).part(after, Instant.EPOCH);
    }

    private static FolderQuery query(String prefix, String text, SortOrder order) {
        return new FolderQuery(new Folder("bucket", prefix), text, order, false);
    }

    private void addNumbered(String format, int count) {
        IntStream.range(0, count).mapToObj(format::formatted).forEach(keys::add);
    }

    private List<String> search(String prefix, String text) {
        List<String> found = new ArrayList<>();
        for (String after = ""; after != null; ) {
            int before = requests;
            FolderListing part = part(prefix, text, after);
            assertThat(requests - before).isLessThanOrEqualTo(2);
            part.entries().forEach(entry -> found.add(entry.key()));
            after = part.next();
        }
        return found;
    }

    @Test
    void findsAnyPartOfANameInAnyCaseOnce() {
        keys.addAll(List.of(
                "Report.pdf",
                "a/old report.txt",
                "a/reports/x",
                "a/reports/y",
                "other",
                "report.md",
                "reports/",
                "reports/report 1"));

        assertThat(search("", "report"))
                .containsExactly(
                        "reports/", "report.md", "Report.pdf", "a/old report.txt", "a/reports/", "reports/report 1");
        assertThat(search("a/", "PORT")).containsExactly("a/old report.txt", "a/reports/");
        assertThat(search("", "ts/x")).containsExactly("a/reports/x");
    }

    @Test
    void continuesPageByPageAndSaysHowFarItHasCome() {
        addNumbered("a/my logs/%04d", 2_500);
        keys.add("z/last.log");

        FolderListing first = part("", "log", "");

        assertThat(first.searched()).returns(1_000L, SearchProgress::files);
        assertThat(search("", "log")).containsExactly("a/my logs/", "z/last.log");
    }

    @Test
    void namesThatBeginWithTheTextAreFoundAtOnceInALargeFolder() {
        addNumbered("%04d", 2_500);

        assertThat(part("", "2499", "").entries()).extracting(ListingEntry::key).containsExactly("2499");
        assertThat(search("", "24"))
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(
                        keys.stream().filter(key -> key.contains("24")).toList());
    }

    @Test
    void allPagesOfASearchHaveTheSameFilter() {
        addNumbered("%04d", 1_200);
        List<FindFilter> filters = new ArrayList<>();
        FolderQuery query = new FolderQuery(
                new Folder("bucket", ""), "", SortOrder.NAME, false, Map.of(SearchField.OLDER_THAN, "1h"));
        FolderSearch search = new FolderSearch(query, s3, request -> {
            filters.add(request.getFilter());
            return find(request);
        });

        FolderListing first = search.part("", Instant.EPOCH.plusNanos(1_234_567));
        FolderListing second = search.part(String.valueOf(first.next()), Instant.EPOCH.plusSeconds(9));

        assertThat(filters.getLast()).isEqualTo(filters.getFirst());
        assertThat(second.searched()).returns(1_200L, SearchProgress::matches);
        assertThat(query.findCommand()).isEqualTo("anvil find bucket/ --older-than 1h");
    }

    @Test
    void neighboursAreFilesOfTheSameFolderInItsOrder() {
        keys.addAll(List.of("f/", "f/a", "f/b", "f/b/inside", "f/c", "g"));

        assertThat(AdjacentObjectKeys.of(query("f/", "", SortOrder.NAME), "f/a", s3))
                .isEqualTo(new AdjacentObjectKeys(null, "f/b"));
        assertThat(AdjacentObjectKeys.of(query("f/", "", SortOrder.NAME), "f/c", s3))
                .isEqualTo(new AdjacentObjectKeys("f/b", null));
        assertThat(AdjacentObjectKeys.of(query("f/", "", SortOrder.NAME_REVERSED), "f/b", s3))
                .isEqualTo(new AdjacentObjectKeys("f/c", "f/a"));
    }

    @Test
    void neighboursInALargeFolderCostFewRequests() {
        addNumbered("%04d", 9_000);
        FolderQuery query = query("", "", SortOrder.NAME);

        assertThat(AdjacentObjectKeys.of(query, "0999", s3)).isEqualTo(new AdjacentObjectKeys("0998", "1000"));
        assertThat(AdjacentObjectKeys.of(query, "1000", s3)).isEqualTo(new AdjacentObjectKeys("0999", "1001"));
        requests = 0;
        assertThat(AdjacentObjectKeys.of(query, "8000", s3)).isEqualTo(new AdjacentObjectKeys(null, "8001"));
        assertThat(requests).isEqualTo(6);
    }
}
