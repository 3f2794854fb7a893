package dev.anvil.gateway.protocol.s3.object;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.gateway.operation.object.NewObject;
import dev.anvil.gateway.operation.object.ObjectCopy;
import dev.anvil.gateway.operation.object.ObjectPut;
import dev.anvil.gateway.protocol.s3.CriticalHeaders;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.CopySource;
import dev.anvil.model.ETag;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.s3.xml.XmlWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.springframework.stereotype.Component;

/** Translates CopyObject to {@link ObjectCopy}. */
@Component
final class CopyObjectOperation implements S3OperationProvider {

    private final ObjectRequestParser parser;
    private final ObjectCopy copies;

    CopyObjectOperation(ObjectRequestParser parser, ObjectCopy copies) {
        this.parser = parser;
        this.copies = copies;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(onObject(S3Operation.COPY_OBJECT, this::copy));
    }

    private S3Response copy(S3Request.OfObject request) throws IOException {
        S3RequestContext context = request.context();
        RequestHeaders headers = context.headers();
        boolean replaceMetadata = isReplace(headers, "x-amz-metadata-directive", "metadata");
        boolean replaceTags = isReplace(headers, "x-amz-tagging-directive", "tagging");
        NewObject.Replica replica = ObjectRequestParser.replica(context);
        if (replica != null) {
            return changeReplica(request, replica);
        }
        ObjectCopy.Directives directives = new ObjectCopy.Directives(
                replaceMetadata,
                replaceTags,
                headers.contains("x-amz-storage-class"),
                ChecksumCodec.algorithm(headers, "x-amz-checksum-algorithm").orElse(null));
        ObjectCopy.Source source = parser.copySource(request);
        NewObject target = parser.newObject(request);
        CriticalHeaders.requireRead(context);
        ObjectCopy.Copied copied =
                copies.copy(parser.requester(request), source, target, directives, ObjectPut.MAX_BYTES);
        CommittedVersion version = copied.copy().version();
        return EncryptionHeaders.addTo(
                        ObjectResponseHeaders.written(version), copied.copy().encryption(), headers)
                .header(
                        "x-amz-copy-source-version-id",
                        ObjectResponseHeaders.versionId(source.object().bucket(), copied.source()))
                .xml(xml -> write(xml, version.modified(), version.etag(), version.checksums()));
    }

    private S3Response changeReplica(S3Request.OfObject request, NewObject.Replica replica) {
        S3RequestContext context = request.context();
        CopySource source = CopySource.of(context.headers());
        if (!source.bucket().equals(request.bucket().name()) || !source.key().equals(request.key())) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_ARGUMENT,
                    "A replica can only be copied onto itself, to change its tags and its object lock.");
        }
        NewObject object = new NewObject(request.bucket(), request.key(), ObjectRequestParser.attributes(context));
        CriticalHeaders.requireRead(context);
        ObjectVersion changed = copies.changeReplica(parser.requester(request), object, replica);
        return S3Response.ok().xml(xml -> write(xml, changed.modified(), changed.etag(), changed.checksums()));
    }

    private static boolean isReplace(RequestHeaders headers, String name, String property) {
        String directive = headers.first(name).orElse("COPY");
        return switch (directive) {
            case "COPY" -> false;
            case "REPLACE" -> true;
            default -> throw S3ErrorException.invalidArgument("Unknown " + property + " directive.", name, directive);
        };
    }

    private static void write(XmlWriter xml, Instant modified, ETag etag, List<StoredChecksum> checksums) {
        xml.openRoot("CopyObjectResult").element("LastModified", modified).element("ETag", etag.quoted());
        ChecksumCodec.writeWithType(xml, checksums);
        xml.close();
    }
}
