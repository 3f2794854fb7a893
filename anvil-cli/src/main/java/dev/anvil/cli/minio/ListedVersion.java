package dev.anvil.cli.minio;

import dev.anvil.model.VersionId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A version or delete marker in a listing.
 *
 * @param id without hyphens, which MinIO writes and Anvil does not; "null" without versioning
 * @param etag without quotes; empty for delete markers
 * @param settings null if the listing does not contain them
 */
record ListedVersion(
        String key,
        String id,
        boolean deleteMarker,
        Instant modified,
        String etag,
        long size,
        @Nullable MutableVersionAttributes settings) {
    private static final int UUID_VERSION_DIGIT = 12;

    boolean isNull() {
        return id.equals("null");
    }

    String hyphenatedId() {
        return new VersionId(id).hyphenated();
    }

    boolean hasTag(String quoted) {
        return quoted.replace("\"", "").equals(etag);
    }

    boolean isMultipart() {
        return etag.indexOf('-') >= 0;
    }

    /** Returns whether Anvil has chosen the id. Its ids are UUIDs of version 7, those of MinIO of version 4. */
    boolean hasIdOfAnvil() {
        return !isNull() && id.charAt(UUID_VERSION_DIGIT) == '7';
    }

    ListedVersion withModified(Instant time) {
        return new ListedVersion(key, id, deleteMarker, time, etag, size, settings);
    }

    @Override
    public String toString() {
        return isNull() ? key : key + " (version " + id + ")";
    }
}
