package dev.anvil.gateway.grpc;

import dev.anvil.api.v1.GetObjectRequest;
import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.gateway.auth.AppPolicyAction;
import dev.anvil.gateway.content.ContentReader;
import dev.anvil.gateway.encryption.DataKey;
import dev.anvil.gateway.encryption.ObjectDataKeyFactory;
import dev.anvil.gateway.s3.header.VersionParameter;
import dev.anvil.gateway.s3.object.ObjectLookup;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Returns an object: its metadata, then its bytes. */
@Component
final class GrpcGetObjectHandler {
    /** Receives the metadata and the bytes. */
    interface Receiver {
        void info(ObjectInfo info) throws IOException;

        OutputStream bytes();
    }

    private final AuthorizingBucketLookup buckets;
    private final ObjectLookup lookup;
    private final ContentReader reader;
    private final ObjectDataKeyFactory keys;

    GrpcGetObjectHandler(
            AuthorizingBucketLookup buckets, ObjectLookup lookup, ContentReader reader, ObjectDataKeyFactory keys) {
        this.buckets = buckets;
        this.lookup = lookup;
        this.reader = reader;
        this.keys = keys;
    }

    void get(ApiCaller caller, GetObjectRequest request, Receiver receiver) throws IOException {
        AuthorizingBucketLookup.Target target = buckets.authorizeVersion(
                caller,
                AppPolicyAction.OBJECT_READ,
                request.getBucketName(),
                request.getObjectKey(),
                request.hasVersionId());
        ObjectVersion version = lookup.find(
                target.bucket(),
                target.key(),
                request.hasVersionId() ? VersionParameter.parse(request.getVersionId()) : null,
                selection(request));
        ByteRange range = range(request, version.size());
        DataKey key = key(version);
        receiver.info(ObjectInfoProtoConverter.of(version));
        reader.read(version, key, range, receiver.bytes());
    }

    private @Nullable DataKey key(ObjectVersion version) {
        Encryption encryption = version.attributes().protection().encryption();
        if (encryption instanceof Encryption.CustomerKeyCheck) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.INVALID,
                    "INVALID_REQUEST",
                    "the object is encrypted with SSE-C (a key from the client): use the S3 API, because gRPC does not support it");
        }
        return keys.keyOf(encryption);
    }

    /**
     * Returns the requested bytes, for looking up the object before its size is known. The result does not matter for
     * an invalid range, because the request is refused.
     */
    private static ByteSelection selection(GetObjectRequest request) {
        long offset = request.getRange().getOffset();
        long length = request.getRange().getLength();
        return offset < 0 || length < 0 ? ByteSelection.ALL : ByteSelection.range(offset, length);
    }

    private static ByteRange range(GetObjectRequest request, long size) {
        if (!request.hasRange()) {
            return ByteRange.whole(size);
        }
        long offset = request.getRange().getOffset();
        long length = request.getRange().getLength();
        if (offset < 0 || length < 0 || offset > size || offset == size && size > 0) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.INVALID,
                    "INVALID_RANGE",
                    "the object has " + size + " bytes; the range is invalid: length " + length + " from " + offset);
        }
        return new ByteRange(offset, length == 0 ? size - offset : Math.min(length, size - offset));
    }
}
