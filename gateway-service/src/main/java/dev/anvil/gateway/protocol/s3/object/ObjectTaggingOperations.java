package dev.anvil.gateway.protocol.s3.object;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.header.TagCodec;
import dev.anvil.model.Author;
import dev.anvil.model.VersionId;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Serves GetObjectTagging, PutObjectTagging and DeleteObjectTagging, for the current or a given version. */
@Component
final class ObjectTaggingOperations implements S3OperationProvider {
    private static final int MAX_DOCUMENT_BYTES = 64 * 1024;

    private final ObjectCatalogue objects;
    private final ObjectLookup lookup;

    ObjectTaggingOperations(ObjectCatalogue objects, ObjectLookup lookup) {
        this.objects = objects;
        this.lookup = lookup;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onObject(S3Operation.GET_OBJECT_TAGGING, this::get),
                onObject(S3Operation.PUT_OBJECT_TAGGING, this::put),
                onObject(S3Operation.DELETE_OBJECT_TAGGING, this::delete));
    }

    private S3Response get(S3Request.OfObject request) {
        ObjectVersion version = lookup.find(request);
        return S3Response.ok()
                .header(
                        ObjectResponseHeaders.VERSION_ID,
                        ObjectResponseHeaders.versionId(request.bucket(), version.version()))
                .xml(xml -> {
                    xml.openRoot("Tagging");
                    TagCodec.write(xml, version.attributes().tags());
                    xml.close();
                });
    }

    private S3Response put(S3Request.OfObject request) {
        List<Tag> tags = TagCodec.of(request.context().body().readFully(MAX_DOCUMENT_BYTES), TagCodec.MAX_OF_OBJECT);
        return replace(S3Response.ok(), request, withTagsInHeader(request, tags), tags);
    }

    /** Policy conditions read the requested tags from the header, where PutObject has them. */
    private static S3Request.OfObject withTagsInHeader(S3Request.OfObject request, List<Tag> tags) {
        S3RequestContext context = request.context();
        return new S3Request.OfObject(
                context.withHeaders(context.headers().with(Map.of("x-amz-tagging", Tag.encode(tags)))),
                request.bucket(),
                request.key());
    }

    private S3Response delete(S3Request.OfObject request) {
        return replace(S3Response.noContent(), request, request, List.of());
    }

    /** @param authorized the request with the headers that policy conditions use */
    private S3Response replace(
            S3Response response, S3Request.OfObject request, S3Request.OfObject authorized, List<Tag> tags) {
        ObjectVersion found = lookup.find(authorized);
        Author author = request.context().caller().author();
        VersionId updated =
                lookup.callForFoundVersion(authorized, bucket -> objects.putTags(bucket.id(), found, tags, author));
        return response.header(
                ObjectResponseHeaders.VERSION_ID, ObjectResponseHeaders.versionId(request.bucket(), updated));
    }
}
