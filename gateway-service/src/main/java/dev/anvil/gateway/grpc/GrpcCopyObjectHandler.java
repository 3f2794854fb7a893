package dev.anvil.gateway.grpc;

import dev.anvil.api.v1.CopyObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.ObjectLockAndEncryption;
import dev.anvil.gateway.auth.AppPolicyAction;
import dev.anvil.gateway.s3.header.CopySource;
import dev.anvil.gateway.s3.header.VersionParameter;
import dev.anvil.gateway.s3.object.CopySourceLookup;
import dev.anvil.gateway.s3.object.ObjectLookup;
import dev.anvil.gateway.s3.object.ServerSideObjectCopier;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.http.RequestHeaders;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Copies objects. */
@Component
final class GrpcCopyObjectHandler {
    /** The number of attempts if the source is overwritten during the copy. */
    private static final int MAX_ATTEMPTS = 5;

    private static final RequestHeaders NO_HEADERS = RequestHeaders.of(Map.of());

    private final AuthorizingBucketLookup buckets;
    private final ObjectLookup lookup;
    private final ServerSideObjectCopier copying;
    private final GrpcPutObjectHandler.QuotaCheck quota;
    private final BucketDefaultsForNewObjects defaults;

    GrpcCopyObjectHandler(
            AuthorizingBucketLookup buckets,
            ObjectLookup lookup,
            ServerSideObjectCopier copying,
            GrpcPutObjectHandler.QuotaCheck quota,
            BucketDefaultsForNewObjects defaults) {
        this.buckets = buckets;
        this.lookup = lookup;
        this.copying = copying;
        this.quota = quota;
        this.defaults = defaults;
    }

    /** Uses the defaults of S3: the target's bucket determines encryption, retention and access. */
    PutObjectResponse copy(ApiCaller caller, CopyObjectRequest request) throws IOException {
        AuthorizingBucketLookup.Target from = buckets.authorizeVersion(
                caller,
                AppPolicyAction.OBJECT_READ,
                request.getSourceBucket(),
                request.getSourceKey(),
                request.hasSourceVersionId());
        AuthorizingBucketLookup.Target to = buckets.authorizeObject(
                caller, AppPolicyAction.OBJECT_WRITE, request.getBucketName(), request.getObjectKey());
        if (from.bucket().name().equals(to.bucket().name())
                && from.key().equals(to.key())
                && !request.hasSourceVersionId()) {
            throw ServiceFailure.invalid("an object cannot be copied onto itself");
        }
        // The size of the source is not known yet, so only an exhausted quota is detected.
        quota.require(to.bucket(), 1, 1);
        CopySource copySource = new CopySource(
                from.bucket().name(),
                from.key(),
                request.hasSourceVersionId() ? VersionParameter.parse(request.getSourceVersionId()) : null);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            ObjectVersion source = lookup.find(from.bucket(), from.key(), copySource.version(), null);
            if (!source.attributes().tags().isEmpty()) {
                buckets.requireCopyOfTags(caller, from, to, request.hasSourceVersionId());
            }
            ObjectAttributes attributes = source.attributes()
                    .with(new ObjectLockAndEncryption(defaults.retention(to.bucket()), null, null))
                    .withAcl(null);
            Optional<ServerSideObjectCopier.Copied> copied = copying.copy(
                    NO_HEADERS,
                    new CopySourceLookup.Source(copySource, from.bucket(), source),
                    new ServerSideObjectCopier.Target(
                            to.bucket(),
                            to.key(),
                            attributes,
                            WritePreconditions.NONE,
                            caller.app().id()));
            if (copied.isPresent()) {
                return GrpcPutObjectHandler.response(copied.get().committed());
            }
        }
        throw RefusalReason.CONFLICT.failure("the source object is being overwritten repeatedly: try again later");
    }
}
