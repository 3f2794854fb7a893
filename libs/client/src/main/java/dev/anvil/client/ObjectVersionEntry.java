package dev.anvil.client;

import dev.anvil.api.v1.ObjectVersionSummary;
import java.time.Instant;

/** A version or a delete marker in a listing. */
public record ObjectVersionEntry(
        String key,
        String versionId,
        boolean latest,
        boolean deleteMarker,
        long size,
        String etag,
        Instant lastModified) {
    static ObjectVersionEntry of(ObjectVersionSummary version) {
        ObjectEntry object = ObjectEntry.of(version.getObject());
        return new ObjectVersionEntry(
                object.key(),
                version.getVersionId(),
                version.getLatest(),
                version.getDeleteMarker(),
                object.size(),
                object.etag(),
                object.lastModified());
    }
}
