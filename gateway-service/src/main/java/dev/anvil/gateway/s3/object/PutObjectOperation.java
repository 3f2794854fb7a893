package dev.anvil.gateway.s3.object;

import static dev.anvil.gateway.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.gateway.content.ContentWriter;
import dev.anvil.gateway.content.RequiredDigests;
import dev.anvil.gateway.encryption.NewObjectDataKey;
import dev.anvil.gateway.s3.CriticalHeaders;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.gateway.s3.S3OperationHandler;
import dev.anvil.gateway.s3.S3OperationProvider;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestContext;
import dev.anvil.gateway.s3.S3Response;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.gateway.s3.acl.RequestedAclResolver;
import dev.anvil.gateway.s3.archive.ArchiveExtraction;
import dev.anvil.gateway.s3.encryption.ObjectEncryptionKeyResolver;
import dev.anvil.gateway.s3.header.ChecksumCodec;
import dev.anvil.gateway.s3.header.ExpirationHeader;
import dev.anvil.gateway.s3.header.ObjectMetadataHeaders;
import dev.anvil.gateway.s3.header.UploadHeaderValidator;
import dev.anvil.gateway.s3.header.WritePreconditionsParser;
import dev.anvil.gateway.s3.lock.ObjectLockHeaders;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.model.VersionId;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Stores an object. Everything that does not depend on the body is checked before it is read. */
@Component
final class PutObjectOperation implements S3OperationProvider {
    private final ContentWriter contents;
    private final ObjectEncryptionKeyResolver keys;
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final InstantSource clock;
    private final RequestedAclResolver acls;
    private final EarlyWritePreconditionCheck earlyPreconditions;
    private final ReplicaOrImportOrigin.Parser origins;
    private final ArchiveExtraction archives;

    PutObjectOperation(
            ContentWriter contents,
            ObjectEncryptionKeyResolver keys,
            ObjectCatalogue objects,
            StaleBucketRetry bucketRetry,
            InstantSource clock,
            RequestedAclResolver acls,
            ReplicaOrImportOrigin.Parser origins,
            ArchiveExtraction archives) {
        this.contents = contents;
        this.keys = keys;
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.clock = clock;
        this.acls = acls;
        this.earlyPreconditions = new EarlyWritePreconditionCheck(objects, bucketRetry);
        this.origins = origins;
        this.archives = archives;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(onObject(S3Operation.PUT_OBJECT, this::put));
    }

    private S3Response put(S3Request.OfObject request) throws IOException {
        S3RequestContext context = request.context();
        UploadHeaderValidator.requireLength(context.headers(), context.body());
        if (ArchiveExtraction.isRequested(context.headers())) {
            return archives.extract(request);
        }
        Optional<NewObjectDataKey> dataKey = keys.forNewObject(context.headers(), request.bucket());
        Optional<Encryption> encryption = dataKey.map(NewObjectDataKey::encryption);
        ReplicaOrImportOrigin origin = origins.parse(request);
        ObjectAttributes attributes = origin.addTo(ObjectMetadataHeaders.of(context.headers())
                .with(ObjectLockHeaders.of(context.headers(), request.bucket(), clock.instant())
                        .with(encryption.orElse(null)))
                .withAcl(acls.ofNewObject(context, request.bucket())));
        WritePreconditions conditions = WritePreconditionsParser.ofPut(context.headers());
        Set<Algorithm> checksums = UploadHeaderValidator.checksums(context.body());
        CriticalHeaders.requireRead(context);
        ReplicaOrImportOrigin.Accepted accepted = origin.requireNew(attributes);
        if (accepted.isRepair()) {
            encryption = accepted.encryption();
            dataKey = encryption.map(keys::forRepair);
        }
        earlyPreconditions.require(request.bucket(), request.key(), conditions);
        RequiredDigests digests = RequiredDigests.of(checksums, request.bucket(), attributes);
        UncommittedContent content = contents.write(context.body().open(digests.algorithms()), dataKey.orElse(null))
                .toStoredContent(digests);
        VersionId version = VersionId.create(clock.instant());
        CommittedVersion committed = contents.commit(
                request.bucket(),
                content,
                () -> bucketRetry.call(
                        request.bucket(),
                        bucket -> objects.commit(new ObjectCommit(
                                bucket.id(),
                                request.key(),
                                version,
                                content,
                                accepted.attributes(),
                                conditions,
                                context.appId(),
                                accepted.original()))));
        return ChecksumCodec.addTo(
                ObjectEncryptionKeyResolver.addTo(
                        ExpirationHeader.addTo(
                                ObjectResponseHeaders.written(committed),
                                request.bucket(),
                                request.key(),
                                committed.size(),
                                committed.modified(),
                                attributes.tags()),
                        encryption,
                        context.headers()),
                committed.checksums());
    }
}
