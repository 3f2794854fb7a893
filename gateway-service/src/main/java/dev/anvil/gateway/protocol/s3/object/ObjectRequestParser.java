package dev.anvil.gateway.protocol.s3.object;

import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.operation.bucket.RequestedEncryption;
import dev.anvil.gateway.operation.object.NewObject;
import dev.anvil.gateway.operation.object.ObjectCopy;
import dev.anvil.gateway.operation.object.ObjectGet;
import dev.anvil.gateway.operation.object.ObjectPermissions;
import dev.anvil.gateway.operation.object.Requester;
import dev.anvil.gateway.protocol.s3.ExpectedBucketOwnerCheck;
import dev.anvil.gateway.protocol.s3.PointInTimeBucket;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.acl.RequestedAclResolver;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.CopySource;
import dev.anvil.gateway.protocol.s3.header.ObjectMetadataHeaders;
import dev.anvil.gateway.protocol.s3.header.OriginalParser;
import dev.anvil.gateway.protocol.s3.header.ReadPreconditions;
import dev.anvil.gateway.protocol.s3.header.UploadHeaderValidator;
import dev.anvil.gateway.protocol.s3.header.WritePreconditionsParser;
import dev.anvil.gateway.protocol.s3.lock.ObjectLockHeaders;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Translates S3 requests to the arguments of the operations on objects. */
@Component
public final class ObjectRequestParser {
    private final BucketLookup buckets;
    private final RequestedAclResolver acls;
    private final S3RequestAuthorizer authorizer;

    ObjectRequestParser(BucketLookup buckets, RequestedAclResolver acls, S3RequestAuthorizer authorizer) {
        this.buckets = buckets;
        this.acls = acls;
        this.authorizer = authorizer;
    }

    public Requester requester(S3Request.WithBucket request) {
        return authorizer.requester(request);
    }

    public NewObject newObject(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        RequestHeaders headers = context.headers();
        RequestedEncryption encryption = EncryptionHeaders.ofNewObject(headers);
        ObjectAttributes attributes = attributes(context).withAcl(acls.ofNewObject(context, request.bucket()));
        return new NewObject(
                request.bucket(),
                request.key(),
                attributes,
                encryption,
                WritePreconditionsParser.ofPut(headers),
                replica(context));
    }

    /** Returns the metadata, the tags and the lock. */
    static ObjectAttributes attributes(S3RequestContext context) {
        return ObjectMetadataHeaders.of(context.headers())
                .with(ObjectLockHeaders.of(context.headers(), context.received()))
                .with(OriginalParser.parseSettingTimes(context));
    }

    static NewObject.@Nullable Replica replica(S3RequestContext context) {
        Original original = OriginalParser.parse(context);
        if (original == null) {
            return null;
        }
        RequestHeaders headers = context.headers();
        // MinIO omits the tags if the last one was removed.
        boolean hasTags = headers.contains("x-amz-tagging") || headers.contains(ReplicaHeaders.TAGS_CHANGED);
        return new NewObject.Replica(original, ReplicaHeaders.areOfSettings(headers), hasTags);
    }

    public ObjectCopy.Source copySource(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        CopySource requested = CopySource.of(context.headers());
        Bucket bucket = buckets.find(PointInTimeBucket.presentName(requested.bucket()))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.NO_SUCH_BUCKET)
                        .with("BucketName", requested.bucket().value()));
        Optional<PointInTimeBucket> past = PointInTimeBucket.of(requested.bucket());
        if (past.isPresent()) {
            authorizer.authorizePast(context, bucket, requested.key());
            bucket = past.get().viewOf(bucket);
        }
        // Otherwise the following errors would tell any caller who owns the bucket.
        requester(request).require(ObjectPermissions.read(requested.version() != null), bucket, requested.key());
        ExpectedBucketOwnerCheck.requireOfSource(context, bucket);
        ReadPreconditions conditions = ReadPreconditions.ofSource(context.headers());
        return new ObjectCopy.Source(
                new ObjectGet.Target(bucket, requested.key(), requested.version()),
                EncryptionHeaders.ofCopySource(context.headers()),
                found -> {
                    // For a copy, "not modified" is a failed condition.
                    ReadPreconditions.Result result = conditions.evaluate(found.etag(), found.modified());
                    if (result != ReadPreconditions.Result.PROCEED) {
                        throw conditions.error(result);
                    }
                    if (context.operation() == S3Operation.COPY_OBJECT) {
                        UploadHeaderValidator.requireCopyable(found.size());
                    }
                });
    }
}
