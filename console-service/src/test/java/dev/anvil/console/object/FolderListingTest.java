package dev.anvil.console.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

class FolderListingTest {
    private static final int FILES = 50_000;

    private final LargeFolder s3 = new LargeFolder();

    /** A folder in which every second file is deleted. Later files are smaller. */
    private static final class LargeFolder implements S3Client {
        private final List<Integer> limits = new ArrayList<>();

        @Override
        public ListObjectsV2Response listObjectsV2(ListObjectsV2Request request) {
            limits.add(request.maxKeys());
            int start = request.continuationToken() == null ? 0 : Integer.parseInt(request.continuationToken());
            int end = Math.min(start + request.maxKeys(), FILES);
            return ListObjectsV2Response.builder()
                    .contents(IntStream.range(start, end)
                            .mapToObj(number -> S3Object.builder()
                                    .key(name(number))
                                    .size((long) FILES - number)
                                    .lastModified(Instant.ofEpochSecond(number))
                                    .build())
                            .toList())
                    .nextContinuationToken(end < FILES ? Integer.toString(end) : null)
                    .build();
        }

        @Override
        public ListObjectVersionsResponse listObjectVersions(ListObjectVersionsRequest request) {
            limits.add(request.maxKeys());
            assertThat(request.versionIdMarker())
                    .as("a key may have a million older versions")
                    .isNull();
            int start = request.keyMarker() == null
                    ? 0
                    : Integer.parseInt(request.keyMarker().replaceAll("\\D", "")) + 1;
            int end = Math.min(start + request.maxKeys(), FILES);
            return ListObjectVersionsResponse.builder()
                    .deleteMarkers(IntStream.range(start, end)
                            .mapToObj(number -> DeleteMarkerEntry.builder()
                                    .key(name(number))
                                    .versionId("version-" + number)
                                    .isLatest(number % 2 == 0)
                                    .build())
                            .toList())
                    .isTruncated(end < FILES)
                    .nextKeyMarker(name(end - 1))
                    .nextVersionIdMarker(Integer.toString(end))
                    .build();
        }

        private static String name(int number) {
            return "files/%06d.txt".formatted(number);
        }

        @Override
        public String serviceName() {
            return "s3";
        }

        @Override
        public void close() {}
    }

    private static FolderQuery query(SortOrder order, boolean deleted) {
        return new FolderQuery(new Folder("bucket", "files/"), "", order, deleted);
    }

    @Test
    void eachPartOfALargeFolderCostsOneSmallRequest() {
        FolderQuery query = query(SortOrder.NAME, false);
        FolderListing first = FolderListing.of(query, "", s3);
        FolderListing second = FolderListing.of(query, String.valueOf(first.next()), s3);
        assertThat(first.entries()).hasSize(100);
        assertThat(second.entries().getFirst().name()).isEqualTo("000100.txt");
        assertThat(s3.limits).containsExactly(100, 100);
    }

    @Test
    void sortingALargeFolderCostsOneRequestAndSaysThatItIsIncomplete() {
        FolderListing smallest = FolderListing.of(query(SortOrder.SMALLEST, false), "", s3);
        assertThat(smallest.entries()).hasSize(FolderListing.MAX_SORTED);
        assertThat(smallest.entries().getFirst().name()).isEqualTo("000999.txt");
        assertThat(smallest.incomplete()).isTrue();
        assertThat(smallest.next()).isNull();
        assertThat(FolderListing.of(query(SortOrder.OLDEST, false), "", s3)
                        .entries()
                        .getFirst()
                        .name())
                .isEqualTo("000000.txt");
        assertThat(s3.limits).containsExactly(1_000, 1_000);
    }

    @Test
    void deletedFilesAreThoseWhoseNewestVersionIsADeleteMarker() {
        FolderQuery query = query(SortOrder.NAME, true);
        FolderListing first = FolderListing.of(query, "", s3);
        assertThat(first.entries()).hasSize(500);
        assertThat(first.entries().get(1).marker()).isEqualTo("version-2");
        FolderListing second = FolderListing.of(query, String.valueOf(first.next()), s3);
        assertThat(second.entries().getFirst().name()).isEqualTo("001000.txt");
        assertThat(s3.limits).containsExactly(1_000, 1_000);
    }

    @Test
    void addressesContainOnlyWhatDiffersFromTheUsualView() {
        assertThat(query(SortOrder.NAME, false).in("a b/&/").page()).isEqualTo("/buckets/bucket?prefix=a%20b%2F%26%2F");
        assertThat(query(SortOrder.NEWEST, true).rows("id/key"))
                .isEqualTo("/buckets/bucket/rows?prefix=files%2F&order=NEWEST&deleted=true&after=id%2Fkey");
    }
}
