package dev.anvil.console.object;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The keys of the files before and after a file in its folder, or null if there is none. */
public record AdjacentObjectKeys(
        @Nullable String previous, @Nullable String next) {

    /** S3 cannot list backwards, so the previous file is only known for the first pages of a folder. */
    private static final int MAX_PAGES = 5;

    static AdjacentObjectKeys of(FolderQuery query, String key, S3Client client) {
        Folder folder = query.folder();
        if (query.order() != SortOrder.NAME) {
            return among(
                    FolderListing.of(query, "", client).entries().stream()
                            .filter(entry -> !entry.isFolder())
                            .map(ListingEntry::key)
                            .toList(),
                    key);
        }
        List<String> keys = new ArrayList<>();
        String token = null;
        for (int pages = 0; pages < MAX_PAGES; pages++) {
            ListObjectsV2Response page = list(folder, token, null, client);
            keys.addAll(files(page, folder));
            token = page.nextContinuationToken();
            AdjacentObjectKeys found = among(keys, key);
            if (found.next != null || token == null) {
                return found;
            }
            keys.subList(0, Math.max(0, keys.size() - 2)).clear();
        }
        List<String> following = files(list(folder, null, key, client), folder);
        return new AdjacentObjectKeys(among(keys, key).previous, following.isEmpty() ? null : following.getFirst());
    }

    private static ListObjectsV2Response list(
            Folder folder, @Nullable String token, @Nullable String after, S3Client client) {
        return client.listObjectsV2(request -> request.bucket(folder.bucket())
                .prefix(folder.prefix())
                .delimiter("/")
                .maxKeys(FolderListing.MAX_SORTED)
                .continuationToken(token)
                .startAfter(after));
    }

    private static List<String> files(ListObjectsV2Response page, Folder folder) {
        return page.contents().stream()
                .map(S3Object::key)
                .filter(key -> !key.equals(folder.prefix()))
                .toList();
    }

    private static AdjacentObjectKeys among(List<String> keys, String key) {
        int at = keys.indexOf(key);
        return new AdjacentObjectKeys(
                at > 0 ? keys.get(at - 1) : null, at >= 0 && at + 1 < keys.size() ? keys.get(at + 1) : null);
    }
}
