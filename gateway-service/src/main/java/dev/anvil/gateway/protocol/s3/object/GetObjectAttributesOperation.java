package dev.anvil.gateway.protocol.s3.object;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.ObjectMetadataHeaders;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Returns the requested attributes of an object. */
@Component
final class GetObjectAttributesOperation implements S3OperationProvider {
    /** The attributes by their names in S3. */
    private enum Attribute {
        ETAG("ETag"),
        CHECKSUM("Checksum"),
        OBJECT_PARTS("ObjectParts"),
        STORAGE_CLASS("StorageClass"),
        OBJECT_SIZE("ObjectSize");

        private final String element;

        Attribute(String element) {
            this.element = element;
        }

        static Attribute of(String name) {
            return Arrays.stream(values())
                    .filter(attribute -> attribute.element.equals(name))
                    .findFirst()
                    .orElseThrow(() -> S3ErrorException.invalidArgument(
                            "Invalid attribute name specified.", "x-amz-object-attributes", name));
        }
    }

    private final ObjectLookup lookup;

    GetObjectAttributesOperation(ObjectLookup lookup) {
        this.lookup = lookup;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(onObject(S3Operation.GET_OBJECT_ATTRIBUTES, this::get));
    }

    private S3Response get(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        Set<Attribute> attributes = requestedAttributes(context);
        ObjectVersion version = lookup.find(request);
        // The attributes must not be revealed without the client's key.
        var _ = lookup.content(request, version);
        ObjectPartsPageRequest page = ObjectPartsPageRequest.of(context);
        ObjectPartPage parts = attributes.contains(Attribute.OBJECT_PARTS)
                ? lookup.parts(request, version, page.marker(), page.limit())
                : ObjectPartPage.NONE;
        return S3Response.ok()
                .header("Last-Modified", version.modified())
                .header(
                        ObjectResponseHeaders.VERSION_ID,
                        ObjectResponseHeaders.versionId(request.bucket(), version.version()))
                .xml(xml -> write(xml, version, attributes, page, parts));
    }

    private static Set<Attribute> requestedAttributes(S3RequestContext context) {
        Set<Attribute> attributes = EnumSet.noneOf(Attribute.class);
        for (String field : context.headers().values("x-amz-object-attributes")) {
            for (String name : field.split(",", -1)) {
                if (!name.isBlank()) {
                    attributes.add(Attribute.of(name.strip()));
                }
            }
        }
        if (attributes.isEmpty()) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "The x-amz-object-attributes header specifying the "
                            + "attributes to be retrieved is either missing or empty");
        }
        return attributes;
    }

    private static void write(
            XmlWriter xml,
            ObjectVersion version,
            Set<Attribute> attributes,
            ObjectPartsPageRequest page,
            ObjectPartPage parts) {
        xml.openRoot("GetObjectAttributesResponse");
        if (attributes.contains(Attribute.ETAG)) {
            xml.element("ETag", version.etag().value());
        }
        if (attributes.contains(Attribute.CHECKSUM) && !version.checksums().isEmpty()) {
            xml.open("Checksum");
            ChecksumCodec.writeWithType(xml, version.checksums());
            xml.close();
        }
        if (attributes.contains(Attribute.OBJECT_PARTS) && version.isMultipart()) {
            page.write(xml, version, parts);
        }
        if (attributes.contains(Attribute.STORAGE_CLASS)) {
            String storageClass = version.attributes().header(StoredHttpHeader.STORAGE_CLASS);
            xml.element("StorageClass", storageClass == null ? ObjectMetadataHeaders.STANDARD : storageClass);
        }
        if (attributes.contains(Attribute.OBJECT_SIZE)) {
            xml.element("ObjectSize", version.size());
        }
        xml.close();
    }
}
