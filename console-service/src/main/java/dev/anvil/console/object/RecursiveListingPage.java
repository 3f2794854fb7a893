package dev.anvil.console.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * One page of the objects in a folder and below it. S3 can neither search nor add up sizes, so the browser requests
 * page after page, and decides when to stop.
 *
 * @param next the token of the next page, or null after the last one
 */
record RecursiveListingPage(
        Folder folder, List<S3Object> objects, @Nullable String next) {

    static final int PAGE_SIZE = 1_000;

    /** @param token {@link #next} of the page before, or empty */
    static RecursiveListingPage of(Folder folder, String token, S3Client client) {
        ListObjectsV2Response page = client.listObjectsV2(request -> request.bucket(folder.bucket())
                .prefix(folder.prefix())
                .continuationToken(token.isEmpty() ? null : token)
                .maxKeys(PAGE_SIZE));
        return new RecursiveListingPage(folder, page.contents(), page.nextContinuationToken());
    }

    /** Some tools create an empty object for each folder, which is not a file. */
    int files() {
        return (int)
                objects.stream().filter(object -> !object.key().endsWith("/")).count();
    }

    long bytes() {
        return objects.stream().mapToLong(S3Object::size).sum();
    }

    /**
     * Returns the files and folders with the text in their name, in any case. A text with a slash may span folders.
     *
     * @param after the last key of the page before, or empty
     */
    List<ListingEntry> matches(String text, String after) {
        String wanted = text.toLowerCase(Locale.ROOT);
        List<ListingEntry> found = new ArrayList<>();
        String previous = after;
        for (S3Object object : objects) {
            String key = object.key();
            int start = folder.prefix().length();
            boolean folderFound = false;
            for (int end = key.indexOf('/', start); end >= 0; start = end + 1, end = key.indexOf('/', start)) {
                // A folder is found with its first key. Each key adds at most one, however deep it is.
                if (!folderFound
                        && !previous.regionMatches(0, key, 0, end + 1)
                        && contains(key.substring(start, end), wanted)) {
                    found.add(ListingEntry.ofFolder(key.substring(0, end + 1)));
                    folderFound = true;
                }
            }
            String name = key.substring(wanted.contains("/") ? folder.prefix().length() : start);
            if (!key.endsWith("/") && contains(name, wanted)) {
                found.add(ListingEntry.of(object));
            }
            previous = key;
        }
        return found;
    }

    private static boolean contains(String name, String lowerCase) {
        return name.toLowerCase(Locale.ROOT).contains(lowerCase);
    }
}
