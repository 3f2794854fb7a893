package dev.anvil.gateway.s3.object;

import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestAuthorizer;
import dev.anvil.gateway.s3.S3Response;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.gateway.s3.header.VersionParameter;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Looks up the version that a request names. A delete marker results in an error that identifies it. */
@Component
public final class ObjectLookup {
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final S3RequestAuthorizer access;

    ObjectLookup(ObjectCatalogue objects, StaleBucketRetry bucketRetry, S3RequestAuthorizer access) {
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.access = access;
    }

    /** Returns the version without its layout. */
    public ObjectVersion find(S3Request.OfObject request) {
        return find(request, null);
    }

    /** Returns the version with the layout of these bytes, if the caller may read it. */
    public ObjectVersion find(S3Request.OfObject request, @Nullable ByteSelection bytes) {
        VersionId version = VersionParameter.of(request.context()).orElse(null);
        ObjectVersion found;
        try {
            found = find(request.bucket(), request.key(), version, bytes);
        } catch (S3ErrorException e) {
            throw e.code() == S3ErrorCode.NO_SUCH_KEY
                            || e.code() == S3ErrorCode.NO_SUCH_VERSION
                            || e.code() == S3ErrorCode.METHOD_NOT_ALLOWED
                    ? access.notFoundOrDenied(request.context(), request.bucket(), request.key(), e)
                    : e;
        }
        access.authorize(request, found);
        return found;
    }

    public ObjectVersion find(
            Bucket bucket, ObjectKey key, @Nullable VersionId version, @Nullable ByteSelection bytes) {
        return switch (resolve(bucket, key, version, bytes)) {
            case ObjectVersion found -> found;
            case DeleteMarker marker -> throw deleted(marker, version);
        };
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

    private ResolvedVersion resolve(
            Bucket bucket, ObjectKey key, @Nullable VersionId version, @Nullable ByteSelection bytes) {
        try {
            return bucketRetry.call(bucket, current -> objects.lookUp(current.id(), key, version, bytes));
        } catch (ServiceFailure e) {
            switch (e.refusal()) {
                case NO_SUCH_KEY ->
                    throw new S3ErrorException(S3ErrorCode.NO_SUCH_KEY)
                            .with("Key", key.value())
                            .withHeader(ObjectResponseHeaders.DELETE_MARKER, "false");
                case NO_SUCH_VERSION ->
                    throw new S3ErrorException(S3ErrorCode.NO_SUCH_VERSION)
                            .with("Key", key.value())
                            .with("VersionId", version == null ? "" : version.value());
                default -> throw e;
            }
        }
    }

    private static S3ErrorException deleted(DeleteMarker marker, @Nullable VersionId requested) {
        S3ErrorException error = requested == null
                ? new S3ErrorException(S3ErrorCode.NO_SUCH_KEY)
                        .with("Key", marker.key().value())
                : new S3ErrorException(S3ErrorCode.METHOD_NOT_ALLOWED)
                        .with("Method", "GET")
                        .with("ResourceType", "DeleteMarker")
                        .withHeader("Allow", "DELETE")
                        .withHeader("Last-Modified", S3Response.httpDate(marker.modified()));
        return error.withHeader(ObjectResponseHeaders.DELETE_MARKER, "true")
                .withHeader(ObjectResponseHeaders.VERSION_ID, marker.version().value());
    }
}
