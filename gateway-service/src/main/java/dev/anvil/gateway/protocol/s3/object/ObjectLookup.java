package dev.anvil.gateway.protocol.s3.object;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.object.ObjectGet;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.VersionParameter;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.model.ByteSelection;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Asks {@link ObjectGet} for the version that an S3 request names. */
@Component
public final class ObjectLookup {
    private final ObjectGet gets;
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final S3RequestAuthorizer authorizer;

    ObjectLookup(
            ObjectGet gets, ObjectCatalogue objects, StaleBucketRetry bucketRetry, S3RequestAuthorizer authorizer) {
        this.gets = gets;
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.authorizer = authorizer;
    }

    /** Returns the version with the layout of these bytes, if the caller may read it. */
    public ObjectVersion findToRead(S3Request.OfObject request, @Nullable ByteSelection bytes) {
        return gets.find(authorizer.requester(request), target(request), bytes);
    }

    /** Returns the content, or throws if the request lacks the client's key. */
    public ObjectGet.Content content(S3Request.OfObject request, ObjectVersion version) {
        return gets.content(version, EncryptionHeaders.ofRead(request.context().headers()));
    }

    /** Returns the version without its layout, if the caller has the permissions of the request's operation. */
    ObjectVersion find(S3Request.OfObject request) {
        RequiredPermission permission = S3RequestAuthorizer.permissionOf(request.context());
        ObjectVersion found = gets.find(authorizer.requester(request), permission, target(request), null);
        authorizer.confirmAdditional(request, found);
        return found;
    }

    /** For operations whose permission does not depend on the object, so that it was decided before the handler. */
    ObjectVersion findAuthorized(S3Request.OfObject request) {
        return gets.lookUp(target(request), null);
    }

    private static ObjectGet.Target target(S3Request.OfObject request) {
        return new ObjectGet.Target(
                request.bucket(),
                request.key(),
                VersionParameter.of(request.context()).orElse(null));
    }

    /** Returns up to {@code limit} parts of a multipart object after the given number, with their checksums. */
    ObjectPartPage parts(S3Request.OfObject request, ObjectVersion version, int after, int limit) {
        return version.isMultipart()
                ? callForFoundVersion(
                        request, bucket -> objects.parts(bucket.id(), version.key(), version.version(), after, limit))
                : ObjectPartPage.NONE;
    }

    /**
     * Calls the catalogue with the id of the version that was found for this request. If that version was deleted in
     * the meantime, the error must be the one for the request, which may not have named a version.
     */
    <T> T callForFoundVersion(S3Request.OfObject request, Function<Bucket, T> call) {
        try {
            return bucketRetry.call(request.bucket(), call);
        } catch (ServiceFailure e) {
            if (!e.is(RefusalReason.NO_SUCH_VERSION) && !e.is(RefusalReason.METHOD_NOT_ALLOWED)) {
                throw e;
            }
            // Throws that error, unless the key has another object now.
            var _ = find(request);
            throw RefusalReason.CONFLICT.failure("the object was replaced during the request: try again");
        }
    }
}
