package dev.anvil.gateway.operation.object;

import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.bucket.CustomerKey;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.content.ContentReader;
import dev.anvil.gateway.operation.encryption.DataKey;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.HttpDates;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads an object: {@link #find} returns the version if the caller may read it, and {@link #content} its bytes. */
@Component
public final class ObjectGet {
    private static final String DELETE_MARKER = "x-amz-delete-marker";

    /** @param version null for the current version */
    public record Target(
            Bucket bucket, ObjectKey key, @Nullable VersionId version) {}

    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final DataKeyFactory dataKeys;
    private final ContentReader reader;

    ObjectGet(ObjectCatalogue objects, StaleBucketRetry bucketRetry, DataKeyFactory dataKeys, ContentReader reader) {
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.dataKeys = dataKeys;
        this.reader = reader;
    }

    /** @param bytes the bytes that will be read, whose layout is included; null if none */
    public ObjectVersion find(Requester requester, Target target, @Nullable ByteSelection bytes) {
        return find(requester, ObjectPermissions.read(target.version() != null), target, bytes);
    }

    /** Finds a version for another purpose than reading its content, such as changing its tags. */
    public ObjectVersion find(
            Requester requester, RequiredPermission permission, Target target, @Nullable ByteSelection bytes) {
        requester.require(permission, target.bucket(), target.key());
        ObjectVersion found;
        try {
            found = lookUp(target, bytes);
        } catch (S3ErrorException e) {
            throw switch (e.code()) {
                case NO_SUCH_KEY, NO_SUCH_VERSION, METHOD_NOT_ALLOWED ->
                    requester.notFound(target.bucket(), target.key(), e);
                default -> e;
            };
        }
        requester.confirm(permission, target.bucket(), found);
        return found;
    }

    /** Finds a version for a request that is authorized already. */
    public ObjectVersion lookUp(Target target, @Nullable ByteSelection bytes) {
        return switch (resolve(target.bucket(), target.key(), target.version(), bytes)) {
            case ObjectVersion found -> found;
            case DeleteMarker marker -> throw deleted(marker, target.version());
        };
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
                            .withHeader(DELETE_MARKER, "false");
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
                        .withHeader("Last-Modified", HttpDates.format(marker.modified()));
        return error.withHeader(DELETE_MARKER, "true")
                .withHeader("x-amz-version-id", marker.version().value());
    }

    /** Returns the content, without reading it yet. Throws if the key of the client is missing, wrong or needless. */
    public Content content(ObjectVersion version, @Nullable CustomerKey key) {
        Encryption encryption = version.attributes().protection().encryption();
        if (encryption instanceof Encryption.CustomerKeyCheck stored) {
            if (key == null) {
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_REQUEST,
                        "The object was stored using a form of Server Side Encryption. The correct parameters must be "
                                + "provided to retrieve the object.");
            }
            return new Content(version, key.dataKey(dataKeys, stored));
        }
        if (key != null) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST, "The encryption parameters are not applicable to this object.");
        }
        return new Content(version, dataKeys.keyOf(encryption));
    }

    /** The decrypted bytes of a version. */
    public final class Content {
        private final ObjectVersion version;
        private final @Nullable DataKey key;

        private Content(ObjectVersion version, @Nullable DataKey key) {
            this.version = version;
            this.key = key;
        }

        public void writeTo(OutputStream out, ByteRange range) throws IOException {
            reader.read(version, key, range, out);
        }

        public InputStream open(ByteRange range) {
            return reader.open(version, key, range);
        }
    }
}
