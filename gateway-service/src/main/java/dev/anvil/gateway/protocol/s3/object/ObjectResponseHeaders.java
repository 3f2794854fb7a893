package dev.anvil.gateway.protocol.s3.object;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.header.ObjectMetadataHeaders;
import dev.anvil.gateway.protocol.s3.lock.ObjectLockHeaders;
import dev.anvil.model.VersionId;
import org.jspecify.annotations.Nullable;

/** The response headers that describe objects. */
public final class ObjectResponseHeaders {
    static final String VERSION_ID = "x-amz-version-id";
    static final String DELETE_MARKER = "x-amz-delete-marker";

    private ObjectResponseHeaders() {}

    static S3Response written(CommittedVersion committed) {
        return S3Response.ok().header("ETag", committed.etag().quoted()).header(VERSION_ID, versionId(committed));
    }

    /** Null versions have no version id in responses, because "null" does not identify them permanently. */
    public static @Nullable String versionId(CommittedVersion committed) {
        return committed.versioned() && !committed.version().isNull()
                ? committed.version().value()
                : null;
    }

    static S3Response read(S3Response response, Bucket bucket, ObjectVersion version) {
        return ObjectLockHeaders.addTo(
                ObjectMetadataHeaders.addTo(validators(response, bucket, version), version.attributes()),
                version.attributes().protection());
    }

    /** Adds the headers that caches use. */
    static S3Response validators(S3Response response, Bucket bucket, ObjectVersion version) {
        return response.header("Last-Modified", version.modified())
                .header("ETag", version.etag().quoted())
                .header(VERSION_ID, versionId(bucket, version.version()))
                .header("Accept-Ranges", "bytes");
    }

    /** Returns null if the bucket never had versioning. */
    static @Nullable String versionId(Bucket bucket, VersionId version) {
        return bucket.versioning().wasEnabled() || !version.isNull() ? version.value() : null;
    }
}
