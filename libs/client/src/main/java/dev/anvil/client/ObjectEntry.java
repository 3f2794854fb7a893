package dev.anvil.client;

import com.google.protobuf.Timestamp;
import java.time.Instant;
import java.util.Map;

/** An object in a listing, or the properties of a single object. Listings leave the components after the time empty. */
public record ObjectEntry(
        String key,
        long size,
        String etag,
        Instant lastModified,
        String contentType,
        Map<String, String> metadata,
        String versionId,
        String region) {
    static ObjectEntry of(dev.anvil.api.v1.ObjectSummary summary) {
        return new ObjectEntry(
                summary.getKey(),
                summary.getSize(),
                summary.getEtag(),
                instant(summary.getLastModified()),
                "",
                Map.of(),
                "",
                "");
    }

    static ObjectEntry of(dev.anvil.api.v1.ObjectInfo info) {
        return new ObjectEntry(
                info.getKey(),
                info.getContentLength(),
                info.getEtag(),
                instant(info.getLastModified()),
                info.getContentType(),
                Map.copyOf(info.getUserMetadataMap()),
                info.getVersionId(),
                info.getRegion());
    }

    static Instant instant(Timestamp time) {
        return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
    }
}
