package dev.anvil.console.object;

import dev.anvil.api.v1.FindFilter;
import dev.anvil.api.v1.FindRequest;
import dev.anvil.api.v1.FindResponse;
import dev.anvil.api.v1.FoundObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import software.amazon.awssdk.services.s3.S3Client;

/** Searches a folder and those below it, with one call of {@code Find} for each part of the result. */
record FolderSearch(FolderQuery query, S3Client s3, Function<FindRequest, FindResponse> server) {
    /**
     * A search for a plain text lists the names that begin with it first, because S3 finds them at once in a folder of
     * any size.
     *
     * @param after {@link FolderListing#next} of the part before, or empty
     */
    FolderListing part(String after, Instant now) {
        List<ListingEntry> found = new ArrayList<>();
        SearchProgress progress = null;
        String next = null;
        if (!query.findsOnlyFiles() && !SearchProgress.isIn(after)) {
            FolderListing beginning = FolderListing.existing(query, after, s3);
            found.addAll(beginning.entries());
            next = beginning.next();
        }
        if (next == null) {
            SearchProgress start = SearchProgress.parse(after, now);
            FindResponse page = server.apply(requestFor(query.folder())
                    .setFilter(filter(start.started()))
                    .setPageToken(start.token())
                    .build());
            found.addAll(query.findsOnlyFiles() ? files(page) : filesAndFolders(page, start.key()));
            progress = start.after(page);
            next = progress.token().isEmpty() ? null : progress.text();
        }
        boolean sorted = query.order() != SortOrder.NAME;
        if (sorted) {
            found.sort(query.order().entries());
        }
        return new FolderListing(found, next, sorted && next != null && !found.isEmpty(), progress);
    }

    static FindRequest.Builder requestFor(Folder folder) {
        return FindRequest.newBuilder()
                .setBucket(folder.bucket())
                .setPrefix(folder.prefix())
                .setAt(Objects.toString(folder.at(), ""));
    }

    private FindFilter.Builder filter(Instant now) {
        FindFilter.Builder filter = FindFilter.newBuilder().setIgnoreCase(true).setDeleted(query.deleted());
        query.fields().forEach((field, value) -> field.addTo(filter, value, now));
        return query.findsOnlyFiles() && !query.spansFolders()
                ? filter.setName(query.pattern())
                : filter.setPath(query.pattern());
    }

    private static List<ListingEntry> files(FindResponse page) {
        return page.getObjectsList().stream()
                .filter(object -> !object.getKey().endsWith("/"))
                .map(ListingEntry::of)
                .toList();
    }

    /**
     * Shows a folder with the text in its name instead of all files in it.
     *
     * @param after the last key of the page before, or empty
     */
    private List<ListingEntry> filesAndFolders(FindResponse page, String after) {
        String prefix = query.folder().prefix();
        List<ListingEntry> found = new ArrayList<>();
        String previous = after;
        for (FoundObject object : page.getObjectsList()) {
            String key = object.getKey();
            int start = prefix.length();
            for (int end = key.indexOf('/', start); end >= 0; start = end + 1, end = key.indexOf('/', start)) {
                // A folder is found with its first key. Each key adds at most one, however deep it is.
                if (!previous.regionMatches(0, key, 0, end + 1) && hasText(key.substring(start, end))) {
                    found.add(ListingEntry.ofFolder(key.substring(0, end + 1)));
                    break;
                }
            }
            if (!key.endsWith("/")
                    && hasText(query.spansFolders() ? key.substring(prefix.length()) : Folder.nameOf(key))) {
                found.add(ListingEntry.of(object));
            }
            previous = key;
        }
        // The listing by prefix has found these.
        String listed = prefix + query.filter();
        found.removeIf(entry -> entry.key().startsWith(listed) && entry.parent().length() <= listed.length());
        return found;
    }

    private boolean hasText(String name) {
        return name.toLowerCase(Locale.ROOT).contains(query.filter().toLowerCase(Locale.ROOT));
    }
}
