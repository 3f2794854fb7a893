package dev.anvil.console.object;

import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.console.history.ChangeRunner;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/**
 * A part of a folder. It costs one request for at most 1,000 keys or versions, whatever the size of the folder.
 *
 * @param next where the next part begins, or null after the last one
 * @param incomplete whether the folder has more entries than could be sorted
 * @param searched how far the folder and those below it were searched, or null
 */
public record FolderListing(
        List<ListingEntry> entries,
        @Nullable String next,
        boolean incomplete,
        @Nullable SearchProgress searched) {
    private static final int PAGE_SIZE = 100;

    /** The maximum page size of S3. S3 lists by name, so only the entries of one page can be sorted differently. */
    public static final int MAX_SORTED = 1_000;

    public FolderListing {
        entries = List.copyOf(entries);
    }

    FolderListing(List<ListingEntry> entries, @Nullable String next, boolean incomplete) {
        this(entries, next, incomplete, null);
    }

    public boolean isFull() {
        return entries.size() >= MAX_SORTED;
    }

    /** @param after {@link #next} of the part before, or empty */
    static FolderListing of(FolderQuery query, String after, S3Client client) {
        FolderListing listed = query.deleted() ? deleted(query, after, client) : existing(query, after, client);
        return query.order() == SortOrder.NAME
                ? listed
                : new FolderListing(
                        listed.entries.stream().sorted(query.order().entries()).toList(), null, listed.next != null);
    }

    /** Lists the first files in a folder and below it that an undeletion would bring back. */
    static FolderListing deletedInHistory(
            FolderQuery query, HistoryServiceBlockingStub history, HttpServletRequest request) {
        Folder folder = query.folder();
        DifferencePages.Summary deleted = ChangeRunner.preview(
                PlannedChange.undelete(
                        history, new ObjectSelection(folder.bucket(), folder.prefix() + query.filter(), false), ""),
                MAX_SORTED,
                request);
        return new FolderListing(
                deleted.differences().stream()
                        .filter(object -> !object.getKey().endsWith("/"))
                        .map(object -> ListingEntry.of(object, folder.prefix()))
                        .sorted(query.order().entries())
                        .toList(),
                null,
                !deleted.complete() || deleted.omitted() > 0);
    }

    static FolderListing existing(FolderQuery query, String after, S3Client client) {
        Folder folder = query.folder();
        ListObjectsV2Response page = client.listObjectsV2(request -> request.bucket(folder.bucket())
                .prefix(folder.prefix() + query.filter())
                .delimiter("/")
                .maxKeys(query.order() == SortOrder.NAME ? PAGE_SIZE : MAX_SORTED)
                .continuationToken(after.isEmpty() ? null : after));
        Stream<ListingEntry> folders = page.commonPrefixes().stream().map(ListingEntry::of);
        Stream<ListingEntry> files = page.contents().stream()
                // Some tools create an empty object for each folder.
                .filter(object -> !object.key().equals(folder.prefix()))
                .map(ListingEntry::of);
        return new FolderListing(Stream.concat(folders, files).toList(), page.nextContinuationToken(), false);
    }

    /** Lists the delete markers that hide all versions of their key. A part may be empty although others follow. */
    private static FolderListing deleted(FolderQuery query, String after, S3Client client) {
        Folder folder = query.folder();
        ListObjectVersionsResponse page = client.listObjectVersions(request -> request.bucket(folder.bucket())
                .prefix(folder.prefix() + query.filter())
                .delimiter("/")
                .maxKeys(MAX_SORTED)
                // Without a version marker, the listing skips the older versions of that key.
                .keyMarker(after.isEmpty() ? null : after));
        Stream<ListingEntry> folders = page.commonPrefixes().stream().map(ListingEntry::of);
        Stream<ListingEntry> files = page.deleteMarkers().stream()
                .filter(marker -> marker.isLatest() && !marker.key().equals(folder.prefix()))
                .map(ListingEntry::of);
        return new FolderListing(
                Stream.concat(folders, files).toList(),
                Boolean.TRUE.equals(page.isTruncated()) ? page.nextKeyMarker() : null,
                false);
    }
}
