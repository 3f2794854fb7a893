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
    private final S3Store store;
    private final String bucket;
    private final String prefix;

    /** An extension of MinIO, with which listings include tags and object lock. */
    private boolean withMetadata = true;

    private final Deque<ListedVersion> page = new ArrayDeque<>();
    private String keyMarker = "";
    private String versionMarker = "";
    private boolean more = true;

    VersionListing(S3Store store, String bucket) {
        this(store, bucket, "");
    }

    private VersionListing(S3Store store, String bucket, String prefix) {
        this.store = store;
        this.bucket = bucket;
        this.prefix = prefix;
    }

    /** Returns the versions of one key. */
    static List<ListedVersion> of(S3Store store, String bucket, String key) throws IOException {
        VersionListing listing = new VersionListing(store, bucket, key);
        List<ListedVersion> versions = listing.next();
        return versions.isEmpty() || !versions.getFirst().key().equals(key) ? List.of() : versions;
    }

    /** Returns the versions of the next key, newest first, or an empty list at the end. */
    List<ListedVersion> next() throws IOException {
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

    private void fetch() throws IOException {
        Map<String, String> query = new HashMap<>(Map.of("versions", "", "encoding-type", "url", "prefix", prefix));
        if (withMetadata) {
            query.put("metadata", "true");
        }
        if (!keyMarker.isEmpty()) {
            query.put("key-marker", keyMarker);
        }
        if (!versionMarker.isEmpty()) {
            query.put("version-id-marker", versionMarker);
        }
        String document = store.document(bucket, query);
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
