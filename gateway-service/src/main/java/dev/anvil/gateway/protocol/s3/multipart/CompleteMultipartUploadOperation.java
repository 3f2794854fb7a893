package dev.anvil.gateway.protocol.s3.multipart;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.gateway.operation.encryption.NewDataKey;
import dev.anvil.gateway.operation.object.MultipartPut;
import dev.anvil.gateway.protocol.s3.CriticalHeaders;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.OriginalParser;
import dev.anvil.gateway.protocol.s3.header.WritePreconditionsParser;
import dev.anvil.gateway.protocol.s3.object.ObjectResponseHeaders;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.springframework.stereotype.Component;

/** Completes a multipart upload. */
@Component
final class CompleteMultipartUploadOperation implements S3OperationProvider {
    private final S3RequestAuthorizer authorizer;
    private final MultipartPut puts;

    CompleteMultipartUploadOperation(S3RequestAuthorizer authorizer, MultipartPut puts) {
        this.authorizer = authorizer;
        this.puts = puts;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(onObject(S3Operation.COMPLETE_MULTIPART_UPLOAD, this::complete));
    }

    private S3Response complete(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        WritePreconditions conditions = WritePreconditionsParser.ofPut(context.headers());
        List<StoredChecksum> checksums = ChecksumCodec.of(context.headers());
        OptionalLong size = CompletionChecksums.size(context.headers());
        List<CompletedPart> parts = context.body()
                .readDocumentWithoutChecksum(CompleteUploadDocument.MAX_BYTES, CompleteUploadDocument::parse)
                .parts();
        if (parts == null) {
            throw invalidPart(request);
        }
        Optional<Upload> upload = upload(request);
        upload.ifPresent(found -> new CompletionChecksums(found).check(context.headers(), parts));
        Encryption encryption = upload.map(
                        found -> puts.dataKey(request.bucket(), found, EncryptionHeaders.ofPart(context.headers())))
                .map(NewDataKey::encryption)
                .orElse(null);
        // Completing an upload again changes nothing, and needs fewer headers.
        upload.ifPresent(_ -> CriticalHeaders.requireRead(context));
        CommittedVersion committed = puts.complete(
                authorizer.requester(request),
                UploadParameters.target(request),
                new MultipartPut.Completion(parts, conditions, checksums, size, OriginalParser.parseTime(context)));
        return EncryptionHeaders.addTo(S3Response.ok(), encryption, context.headers())
                .header("x-amz-version-id", ObjectResponseHeaders.versionId(committed))
                .xml(xml -> write(xml, request, committed));
    }

    /**
     * Returns empty if there is no such upload. If it was completed before, completing it again returns the same
     * response.
     */
    private Optional<Upload> upload(S3Request.OfObject request) {
        try {
            return Optional.of(puts.find(authorizer.requester(request), UploadParameters.target(request)));
        } catch (ServiceFailure e) {
            if (!e.is(RefusalReason.NO_SUCH_UPLOAD)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Returns the error for an entity tag that no part can have. A missing upload is reported first. */
    private S3ErrorException invalidPart(S3Request.OfObject request) {
        puts.find(authorizer.requester(request), UploadParameters.target(request));
        return new S3ErrorException(S3ErrorCode.INVALID_PART);
    }

    private static void write(XmlWriter xml, S3Request.OfObject request, CommittedVersion committed) {
        xml.openRoot("CompleteMultipartUploadResult")
                .element("Location", request.context().origin().url())
                .element("Bucket", request.bucket().name().value())
                .element("Key", request.key().value())
                .element("ETag", committed.etag().quoted());
        ChecksumCodec.writeWithType(xml, committed.checksums());
        xml.close();
    }
}
