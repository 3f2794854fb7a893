package dev.anvil.gateway.background.replication;

import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.v1.UnreplicatedVersion;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.Rfc2047HeaderCodec;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Copies a version or delete marker to another store, with metadata, tags, object lock and checksums. Anvil and MinIO
 * keep the ids and times of the originals; other stores give the copies ids of their own.
 */
final class VersionCopier {
    private static final Logger LOG = LoggerFactory.getLogger(VersionCopier.class);
    private static final int PRECONDITION_FAILED = 412;
    private static final int PARTS_PER_PAGE = 1_000;

    /** The algorithms that other stores have as well. */
    private static final Set<Algorithm> COMMON_CHECKSUMS =
            EnumSet.of(Algorithm.CRC32, Algorithm.CRC32C, Algorithm.CRC64NVME, Algorithm.SHA1, Algorithm.SHA256);

    /** Provides the decrypted content of a version that was looked up with the bytes of the range. */
    interface ContentOpener {
        InputStream open(ObjectVersion version, ByteRange range) throws IOException;
    }

    private final ObjectCatalogue objects;
    private final ContentOpener content;
    private final InstantSource clock;

    VersionCopier(ObjectCatalogue objects, ContentOpener content, InstantSource clock) {
        this.clock = clock;
        this.objects = objects;
        this.content = content;
    }

    /** Does nothing if the version no longer exists, or was copied before. */
    void copy(UnreplicatedVersion unreplicated, NamedReplicationTarget bucket, S3Client store) throws IOException {
        ReplicationTarget target = bucket.target();
        Optional<ResolvedVersion> found = find(unreplicated, null);
        if (found.isEmpty() || isObsolete(unreplicated, target, found.get())) {
            return;
        }
        try {
            switch (found.get()) {
                case DeleteMarker marker -> copyMarker(unreplicated, marker, target, store);
                case ObjectVersion version -> copyObject(unreplicated, version, bucket, store);
            }
        } catch (S3Exception e) {
            // Anvil refuses a version that it has already, and updates its tags and object lock.
            if (e.statusCode() != PRECONDITION_FAILED || !target.sameVersionIds()) {
                throw e;
            }
        }
    }

    private static void copyMarker(
            UnreplicatedVersion unreplicated, DeleteMarker marker, ReplicationTarget target, S3Client store) {
        AwsRequestOverrideConfiguration.Builder original = originalOf(marker, target);
        if (target.sameVersionIds()) {
            ReplicaHeaders.ofDeleteMarker().forEach(original::putHeader);
            restore(unreplicated, original);
        }
        var _ = store.deleteObject(request ->
                request.bucket(target.bucket()).key(marker.key().value()).overrideConfiguration(original.build()));
    }

    private Optional<ResolvedVersion> find(UnreplicatedVersion version, @Nullable ByteSelection bytes) {
        try {
            return Optional.of(objects.lookUp(
                    IdBytesConverter.bucket(version.getBucketId()),
                    new ObjectKey(version.getKey()),
                    new VersionId(version.getVersionId()),
                    bytes));
        } catch (ServiceFailure e) {
            return switch (e.refusal()) {
                case NO_SUCH_BUCKET, NO_SUCH_KEY, NO_SUCH_VERSION -> Optional.empty();
                default -> throw e;
            };
        }
    }

    /**
     * Stores that do not keep the times of the originals would make an old version the current one, so they only get
     * the current versions of objects from before the replication or with changed settings.
     */
    private static boolean isObsolete(
            UnreplicatedVersion unreplicated, ReplicationTarget target, ResolvedVersion version) {
        return unreplicated.getExisting() && !target.sameVersionIds() && !version.latest();
    }

    private void copyObject(
            UnreplicatedVersion unreplicated, ObjectVersion version, NamedReplicationTarget bucket, S3Client store)
            throws IOException {
        if (version.attributes().protection().encryption() instanceof Encryption.CustomerKeyCheck) {
            LOG.info(
                    "Not replicated, because only the client has the key (SSE-C): {}",
                    NamedReplicationTarget.describe(bucket.name(), unreplicated));
            return;
        }
        if (version.isMultipart()) {
            copyParts(unreplicated, version, bucket.target(), store);
        } else {
            copyWhole(unreplicated, version, bucket.target(), store);
        }
    }

    private void copyWhole(
            UnreplicatedVersion unreplicated, ObjectVersion version, ReplicationTarget target, S3Client store)
            throws IOException {
        AwsRequestOverrideConfiguration.Builder headers = headersOf(unreplicated, version, target);
        // The other store verifies the content by the checksum of the original.
        version.checksums().stream()
                .filter(stored -> COMMON_CHECKSUMS.contains(stored.checksum().algorithm()))
                .findFirst()
                .ifPresent(stored ->
                        headers.putHeader(stored.checksum().algorithm().headerName(), stored.text()));
        try (ReopenableRequestBody body = open(unreplicated, version, ByteRange.whole(version.size()))) {
            var _ = store.putObject(
                    request -> request.bucket(target.bucket())
                            .key(version.key().value())
                            .overrideConfiguration(headers.build()),
                    body.toRequestBody(contentTypeOf(version)));
        }
    }

    /** Uploads the same parts, so that the copy has the same entity tag. */
    private void copyParts(
            UnreplicatedVersion unreplicated, ObjectVersion version, ReplicationTarget target, S3Client store)
            throws IOException {
        String key = version.key().value();
        String upload = store.createMultipartUpload(request -> request.bucket(target.bucket())
                        .key(key)
                        .overrideConfiguration(
                                headersOf(unreplicated, version, target).build()))
                .uploadId();
        try {
            List<CompletedPart> completed = new ArrayList<>();
            long offset = 0;
            for (ObjectPart part : parts(unreplicated, version)) {
                try (ReopenableRequestBody body = open(unreplicated, version, new ByteRange(offset, part.size()))) {
                    String etag = store.uploadPart(
                                    request -> request.bucket(target.bucket())
                                            .key(key)
                                            .uploadId(upload)
                                            .partNumber(part.number()),
                                    body.toRequestBody(StoredHttpHeader.DEFAULT_CONTENT_TYPE))
                            .eTag();
                    completed.add(CompletedPart.builder()
                            .partNumber(part.number())
                            .eTag(etag)
                            .build());
                }
                offset += part.size();
            }
            var _ = store.completeMultipartUpload(request -> request.bucket(target.bucket())
                    .key(key)
                    .uploadId(upload)
                    .multipartUpload(parts -> parts.parts(completed))
                    .overrideConfiguration(timeOf(version, target)));
        } catch (IOException | RuntimeException e) {
            abort(store, target.bucket(), key, upload, e);
            throw e;
        }
    }

    /** MinIO takes the time of the original from the last request. */
    private static AwsRequestOverrideConfiguration timeOf(ObjectVersion version, ReplicationTarget target) {
        AwsRequestOverrideConfiguration.Builder request = AwsRequestOverrideConfiguration.builder();
        if (target.sameVersionIds()) {
            ReplicaHeaders.ofVersion(version.modified()).forEach(request::putHeader);
        }
        return request.build();
    }

    private static void abort(S3Client store, String bucket, String key, String upload, Exception cause) {
        try {
            var _ = store.abortMultipartUpload(
                    request -> request.bucket(bucket).key(key).uploadId(upload));
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    private List<ObjectPart> parts(UnreplicatedVersion unreplicated, ObjectVersion version) {
        List<ObjectPart> parts = new ArrayList<>();
        ObjectPartPage page;
        do {
            page = objects.parts(
                    IdBytesConverter.bucket(unreplicated.getBucketId()),
                    version.key(),
                    version.version(),
                    parts.isEmpty() ? 0 : parts.getLast().number(),
                    PARTS_PER_PAGE);
            parts.addAll(page.parts());
        } while (page.more());
        return parts;
    }

    /** Returns the bytes of the version, decrypted. */
    private ReopenableRequestBody open(UnreplicatedVersion unreplicated, ObjectVersion copied, ByteRange range) {
        return new ReopenableRequestBody(range.length(), () -> {
            ByteSelection bytes = ByteSelection.range(range.offset(), range.length());
            return switch (find(unreplicated, bytes).orElse(null)) {
                // A version with the id null can be overwritten, and the copy must not mix both states.
                case ObjectVersion version
                when version.content().equals(copied.content()) -> content.open(version, range);
                case null, default -> throw new IOException("the version was deleted or replaced while it was copied");
            };
        });
    }

    /** Returns the metadata of the copy. */
    private AwsRequestOverrideConfiguration.Builder headersOf(
            UnreplicatedVersion unreplicated, ObjectVersion version, ReplicationTarget target) {
        AwsRequestOverrideConfiguration.Builder headers = originalOf(version, target);
        ObjectAttributes attributes = version.attributes();
        for (StoredHttpHeader header : StoredHttpHeader.values()) {
            // In other stores the class may have a price and make the copy unreadable for hours.
            if (header != StoredHttpHeader.REPLICATION_STATUS
                    && (header != StoredHttpHeader.STORAGE_CLASS || target.sameVersionIds())) {
                put(headers, header.httpName(), attributes.header(header));
            }
        }
        put(headers, StoredHttpHeader.CONTENT_TYPE.httpName(), contentTypeOf(version));
        attributes.userMetadata().forEach((name, value) -> put(headers, "x-amz-meta-" + name, value));
        // The other store may have the version already, with tags or a legal hold that were removed here.
        if (!attributes.tags().isEmpty() || target.sameVersionIds()) {
            headers.putHeader("x-amz-tagging", Tag.encode(attributes.tags()));
        }
        AttributeChangeTimes times = attributes.times();
        boolean sendsRetention = !times.hasLocalRetention();
        Retention retention = attributes.protection().retention();
        if (sendsRetention && retention != null && retention.until().isAfter(clock.instant())) {
            headers.putHeader("x-amz-object-lock-mode", retention.mode().name());
            headers.putHeader(
                    "x-amz-object-lock-retain-until-date", retention.until().toString());
        }
        Boolean legalHold = attributes.protection().legalHold();
        if (legalHold != null) {
            headers.putHeader("x-amz-object-lock-legal-hold", legalHold ? "ON" : "OFF");
        }
        if (target.sameVersionIds()) {
            put(headers, ReplicaHeaders.TAGS_CHANGED, text(times.tags()));
            put(headers, ReplicaHeaders.RETENTION_CHANGED, sendsRetention ? text(times.retention()) : null);
            put(headers, ReplicaHeaders.LEGAL_HOLD_CHANGED, text(times.legalHold()));
            if (unreplicated.getSettingsOnly()) {
                ReplicaHeaders.ofSettings().forEach(headers::putHeader);
            }
            restore(unreplicated, headers);
        }
        Rfc2047HeaderCodec.encode(headers.headers()).forEach(headers::putHeader);
        return headers;
    }

    private static void restore(UnreplicatedVersion unreplicated, AwsRequestOverrideConfiguration.Builder headers) {
        if (unreplicated.getRestores()) {
            ReplicaHeaders.ofRestoredVersion().forEach(headers::putHeader);
        }
    }

    private static void put(AwsRequestOverrideConfiguration.Builder headers, String name, @Nullable String value) {
        if (value != null) {
            headers.putHeader(name, value);
        }
    }

    private static @Nullable String text(@Nullable Instant time) {
        return time == null ? null : time.toString();
    }

    private static String contentTypeOf(ObjectVersion version) {
        String type = version.attributes().header(StoredHttpHeader.CONTENT_TYPE);
        return type == null ? StoredHttpHeader.DEFAULT_CONTENT_TYPE : type;
    }

    /** Other stores would refuse the parameter. */
    private static AwsRequestOverrideConfiguration.Builder originalOf(
            ResolvedVersion version, ReplicationTarget target) {
        AwsRequestOverrideConfiguration.Builder request = AwsRequestOverrideConfiguration.builder();
        if (target.sameVersionIds()) {
            ReplicaHeaders.ofVersion(version.modified()).forEach(request::putHeader);
            request.putRawQueryParameter("versionId", version.version().hyphenated());
        }
        return request;
    }
}
