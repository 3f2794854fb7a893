package dev.anvil.gateway.grpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.gateway.auth.AppPolicyAction;
import dev.anvil.gateway.body.BodyBufferPool;
import dev.anvil.gateway.body.BodyStream;
import dev.anvil.gateway.body.DigestingBodyStreamFactory;
import dev.anvil.gateway.content.ContentWriter;
import dev.anvil.gateway.content.RequiredDigests;
import dev.anvil.gateway.encryption.NewObjectDataKey;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.model.Checksum;
import dev.anvil.model.VersionId;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Stores an object from a stream of chunks. */
@Component
final class GrpcPutObjectHandler {
    /** The checksum that S3 uses by default. */
    private static final Set<Checksum.Algorithm> CHECKSUMS = Set.of(Checksum.Algorithm.CRC64NVME);

    /** Throws an exception if the quota of a bucket or its tenant would be exceeded. */
    @FunctionalInterface
    interface QuotaCheck {
        void require(Bucket bucket, long objects, long bytes);
    }

    private final AuthorizingBucketLookup buckets;
    private final StaleBucketRetry retry;
    private final ContentWriter writer;
    private final ObjectCatalogue objects;
    private final UploadCatalogue uploads;
    private final BodyBufferPool blocks;
    private final QuotaCheck quota;
    private final BucketDefaultsForNewObjects defaults;
    private final InstantSource clock;

    GrpcPutObjectHandler(
            AuthorizingBucketLookup buckets,
            StaleBucketRetry retry,
            ContentWriter writer,
            ObjectCatalogue objects,
            UploadCatalogue uploads,
            BodyBufferPool blocks,
            QuotaCheck quota,
            BucketDefaultsForNewObjects defaults,
            InstantSource clock) {
        this.buckets = buckets;
        this.retry = retry;
        this.writer = writer;
        this.objects = objects;
        this.uploads = uploads;
        this.blocks = blocks;
        this.quota = quota;
        this.defaults = defaults;
        this.clock = clock;
    }

    PutObjectResponse put(ApiCaller caller, ObjectMetadata metadata, InputStream chunks) throws IOException {
        AuthorizingBucketLookup.Target target = buckets.authorizeObject(
                caller, AppPolicyAction.OBJECT_WRITE, metadata.getBucketName(), metadata.getObjectKey());
        long length = metadata.hasContentLength() ? metadata.getContentLength() : 1;
        if (!metadata.getUploadId().isEmpty()) {
            quota.require(target.bucket(), 0, length);
            return putPart(target, metadata, chunks);
        }
        BucketDefaultsForNewObjects.Settings settings = defaults.forBucket(target.bucket());
        ObjectAttributes attributes = attributes(metadata.getContentType(), metadata.getUserMetadataMap())
                .with(settings.protection());
        quota.require(target.bucket(), 1, length);
        RequiredDigests digests = RequiredDigests.of(CHECKSUMS, target.bucket(), attributes);
        UncommittedContent content;
        try (BodyStream body = DigestingBodyStreamFactory.open(chunks, digests.algorithms(), blocks)) {
            content = writer.write(body, settings.dataKey().orElse(null)).toStoredContent(digests);
        }
        VersionId version = VersionId.create(clock.instant());
        CommittedVersion committed = writer.commit(
                target.bucket(),
                content,
                () -> retry.call(
                        target.bucket(),
                        bucket -> objects.commit(new ObjectCommit(
                                bucket.id(),
                                target.key(),
                                version,
                                content,
                                attributes,
                                WritePreconditions.NONE,
                                caller.app().id(),
                                null))));
        return response(committed);
    }

    static PutObjectResponse response(CommittedVersion committed) {
        return PutObjectResponse.newBuilder()
                .setEtag(committed.etag().value())
                .setVersionId(committed.version().value())
                .build();
    }

    private PutObjectResponse putPart(
            AuthorizingBucketLookup.Target target, ObjectMetadata metadata, InputStream chunks) throws IOException {
        UploadId id = read(metadata.getUploadId(), UploadId::new);
        Upload upload =
                retry.call(target.bucket(), bucket -> uploads.lookUp(new UploadRef(bucket.id(), target.key(), id)));
        RequiredDigests digests = RequiredDigests.of(CHECKSUMS, target.bucket(), upload.attributes());
        NewObjectDataKey dataKey = defaults.dataKeyOf(upload).orElse(null);
        UncommittedContent content;
        try (BodyStream body = DigestingBodyStreamFactory.open(chunks, digests.algorithms(), blocks)) {
            content = writer.write(body, dataKey).toStoredContent(digests);
        }
        writer.commit(
                target.bucket(),
                content,
                () -> retry.call(
                        target.bucket(),
                        bucket -> uploads.commitPart(new PartCommit(
                                new UploadRef(bucket.id(), target.key(), id), metadata.getPartNumber(), content))));
        return PutObjectResponse.newBuilder().setEtag(content.etag().value()).build();
    }

    static ObjectAttributes attributes(String contentType, Map<String, String> metadata) {
        Map<String, String> userMetadata = metadata.entrySet().stream()
                .collect(Collectors.toMap(entry -> entry.getKey().toLowerCase(Locale.ROOT), Map.Entry::getValue));
        return ObjectAttributes.of(
                contentType.isEmpty() ? Map.of() : Map.of(StoredHttpHeader.CONTENT_TYPE, contentType),
                userMetadata,
                List.of());
    }
}
