package dev.anvil.gateway.protocol.s3.object;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.object.ObjectGet;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.ExpirationHeader;
import dev.anvil.gateway.protocol.s3.header.RangeHeader;
import dev.anvil.gateway.protocol.s3.header.ReadPreconditions;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;
import org.springframework.stereotype.Component;

/** Serves GetObject, HeadObject, GetObjectTorrent and RestoreObject. */
@Component
final class ObjectReadOperations implements S3OperationProvider {
    private final ObjectLookup lookup;

    ObjectReadOperations(ObjectLookup lookup) {
        this.lookup = lookup;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onObject(S3Operation.GET_OBJECT, this::get),
                onObject(S3Operation.HEAD_OBJECT, this::head),
                onObject(S3Operation.GET_OBJECT_TORRENT, this::getTorrent),
                onObject(S3Operation.RESTORE_OBJECT, this::restore));
    }

    private S3Response get(S3Request.OfObject request) {
        return respond(request, true);
    }

    /** The layout is needed only if the request names a part. */
    private S3Response head(S3Request.OfObject request) {
        return respond(request, request.context().parameters().contains("partNumber"));
    }

    /** Returns NoSuchKey, because torrents are not supported. */
    private S3Response getTorrent(S3Request.OfObject request) {
        throw new S3ErrorException(S3ErrorCode.NO_SUCH_KEY)
                .with("Key", request.key().value());
    }

    /** Objects are never archived, so there is nothing to restore. */
    private S3Response restore(S3Request.OfObject request) {
        lookup.findAuthorized(request);
        throw new S3ErrorException(
                S3ErrorCode.INVALID_OBJECT_STATE, "Restore is not allowed for the object's current storage class");
    }

    private S3Response respond(S3Request.OfObject request, boolean withLayout) {
        S3RequestContext context = request.context();
        Bucket bucket = request.bucket();
        ByteSelection bytes = RequestedRange.bytes(context);
        ObjectVersion version = lookup.findToRead(request, withLayout ? bytes : null);
        RequestedRange.requirePart(context, version, number -> isEmptyPart(request, version, number));
        // Conditions refer to the entity tag, which must not be revealed without the key.
        ObjectGet.Content content = lookup.content(request, version);
        ReadPreconditions conditions = ReadPreconditions.of(context.headers());
        ReadPreconditions.Result result = conditions.evaluate(version.etag(), version.modified());
        return switch (result) {
            case PROCEED -> content(request, version, content);
            case NOT_MODIFIED -> ObjectResponseHeaders.validators(S3Response.status(304), bucket, version);
            case FAILED -> throw conditions.error(result);
        };
    }

    private boolean isEmptyPart(S3Request.OfObject request, ObjectVersion version, int number) {
        return lookup.parts(request, version, number - 1, 1).parts().stream()
                .anyMatch(part -> part.number() == number && part.size() == 0);
    }

    private S3Response content(S3Request.OfObject request, ObjectVersion version, ObjectGet.Content content) {
        S3RequestContext context = request.context();
        Bucket bucket = request.bucket();
        RequestedRange selection = RequestedRange.of(context, version);
        ByteRange range = selection.range();
        S3Response response =
                ObjectResponseHeaders.read(S3Response.status(selection.partial() ? 206 : 200), bucket, version);
        response = EncryptionHeaders.addTo(
                response, version.attributes().protection().encryption(), context.headers());
        if (version.latest()) {
            response = ExpirationHeader.addTo(
                    response,
                    bucket,
                    version.key(),
                    version.size(),
                    version.modified(),
                    version.attributes().tags());
        }
        if (selection.partial()) {
            response = response.header("Content-Range", RangeHeader.contentRange(range, version.size()));
        }
        if (selection.part() > 0 && version.isMultipart()) {
            response = response.header("x-amz-mp-parts-count", version.partCount());
        }
        if (wantsChecksum(context)) {
            response = ChecksumCodec.addTo(response, checksums(request, version, selection));
        }
        return ResponseOverrides.of(context).applyTo(response).stream(
                range.length(), out -> content.writeTo(out, range));
    }

    /** Returns the checksums of the returned data: the whole object or a part; a range has none. */
    private List<StoredChecksum> checksums(
            S3Request.OfObject request, ObjectVersion version, RequestedRange selection) {
        if (selection.part() > 0 && version.isMultipart()) {
            boolean composite = version.checksums().stream().anyMatch(StoredChecksum::composite);
            return lookup.parts(request, version, selection.part() - 1, 1).parts().stream()
                    .flatMap(part -> part.checksums().stream())
                    .filter(stored -> ObjectPartsPageRequest.hasSameAlgorithm(version, stored))
                    // A part's checksum is reported with the checksum type of the object.
                    .map(stored -> new StoredChecksum(stored.checksum(), composite, 0))
                    .toList();
        }
        return selection.range().length() == version.size() ? version.checksums() : List.of();
    }

    private static boolean wantsChecksum(S3RequestContext context) {
        return context.header("x-amz-checksum-mode")
                .filter(mode -> mode.equalsIgnoreCase("ENABLED"))
                .isPresent();
    }
}
