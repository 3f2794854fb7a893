package dev.anvil.cli.minio;

import dev.anvil.client.XmlResponseElement;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads all versions in a bucket, key by key. Keeps one page in memory. */
final class VersionListing {
    private final S3StoreClient store;
    private final S3StoreRequest request;
    /** An extension of MinIO, with which listings include tags and object lock. */
    private boolean withMetadata = true;

    private final Deque<ListedVersion> page = new ArrayDeque<>();
    private String keyMarker = "";
    private String versionMarker = "";
    private boolean more = true;

    VersionListing(S3StoreClient store, String bucket) {
        this(store, S3StoreRequest.of("GET", bucket));
    }

    private VersionListing(S3StoreClient store, S3StoreRequest request) {
        this.store = store;
        this.request = request.with("versions", "").with("encoding-type", "url");
    }

    /** Returns the versions of one key. */
    static List<ListedVersion> of(S3StoreClient store, String bucket, String key)
            throws IOException, InterruptedException {
        VersionListing listing =
                new VersionListing(store, S3StoreRequest.of("GET", bucket).with("prefix", key));
        List<ListedVersion> versions = listing.next();
        return versions.isEmpty() || !versions.getFirst().key().equals(key) ? List.of() : versions;
    }

    /** Returns the versions of the next key, newest first, or an empty list at the end. */
    List<ListedVersion> next() throws IOException, InterruptedException {
        List<ListedVersion> versions = new ArrayList<>();
        while (true) {
            if (page.isEmpty() && more) {
                fetch();
            } else if (!page.isEmpty()
                    && (versions.isEmpty()
                            || versions.getFirst().key().equals(page.getFirst().key()))) {
                versions.add(page.removeFirst());
            } else {
                return versions;
            }
        }
    }

    private void fetch() throws IOException, InterruptedException {
        S3StoreRequest next = withMetadata ? request.with("metadata", "true") : request;
        if (!keyMarker.isEmpty()) {
            next = next.with("key-marker", keyMarker);
        }
        if (!versionMarker.isEmpty()) {
            next = next.with("version-id-marker", versionMarker);
        }
        String document = store.send(next).body();
        try {
            parse(document);
        } catch (IOException e) {
            if (!withMetadata) {
                throw new IOException(store + " sent an invalid listing: " + e.getMessage(), e);
            }
            // MinIO uses names of metadata as names of elements, even if XML does not allow their characters.
            withMetadata = false;

            fetch();
        }
    }

    private void parse(String document) throws IOException {
        XmlResponseElement listing = XmlResponseElement.parse(document);
        listing.children().stream()
                .filter(entry -> entry.name().equals("Version") || entry.name().equals("DeleteMarker"))
                .map(VersionListing::version)
                .forEach(page::add);
        more = listing.text("IsTruncated").equals("true");
        keyMarker = listing.decoded("NextKeyMarker");
        versionMarker = listing.text("NextVersionIdMarker");
    }

    private static ListedVersion version(XmlResponseElement entry) {
        String id = entry.text("VersionId");
        String size = entry.text("Size");
        return new ListedVersion(
                entry.decoded("Key"),
                id.isEmpty() ? "null" : id.replace("-", ""),
                entry.name().equals("DeleteMarker"),
                entry.time("LastModified"),
                entry.text("ETag").replace("\"", ""),
                size.isEmpty() ? 0 : Long.parseLong(size),
                settings(entry));
    }

    /** Returns null if the listing has no metadata. */
    private static @Nullable MutableVersionAttributes settings(XmlResponseElement entry) {
        if (entry.findAll("UserMetadata").findAny().isEmpty()) {
            return null;
        }
        Map<String, String> metadata = new HashMap<>();
        entry.members("UserMetadata").forEach(item -> metadata.put(item.name().toLowerCase(Locale.ROOT), item.text()));
        return MutableVersionAttributes.of(metadata, MutableVersionAttributes.parseTags(entry.text("UserTags")));
    }
}
