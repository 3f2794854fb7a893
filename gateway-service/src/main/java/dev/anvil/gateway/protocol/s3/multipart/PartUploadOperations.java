package dev.anvil.gateway.protocol.s3.multipart;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.bucket.RequestedEncryption;
import dev.anvil.gateway.operation.object.MultipartPut;
import dev.anvil.gateway.operation.object.NewContent;
import dev.anvil.gateway.operation.object.ObjectCopy;
import dev.anvil.gateway.operation.object.ObjectGet;
import dev.anvil.gateway.operation.object.Requester;
import dev.anvil.gateway.protocol.s3.CriticalHeaders;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.CopySourceRangeParser;
import dev.anvil.gateway.protocol.s3.header.UploadHeaderValidator;
import dev.anvil.gateway.protocol.s3.object.ObjectRequestParser;
import dev.anvil.model.ByteRange;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.s3.xml.XmlWriter;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.springframework.stereotype.Component;

/** Serves UploadPart and UploadPartCopy. */
@Component
final class PartUploadOperations implements S3OperationProvider {
    private final ObjectRequestParser parser;
    private final MultipartPut puts;
    private final ObjectCopy copies;
    private final ObjectGet gets;
    private final BodyBufferPool buffers;

    PartUploadOperations(
            ObjectRequestParser parser, MultipartPut puts, ObjectCopy copies, ObjectGet gets, BodyBufferPool buffers) {
        this.parser = parser;
        this.puts = puts;
        this.copies = copies;
        this.gets = gets;
        this.buffers = buffers;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onObject(S3Operation.UPLOAD_PART, this::upload), onObject(S3Operation.UPLOAD_PART_COPY, this::copy));
    }

    private S3Response upload(S3Request.OfObject request) throws IOException {
        S3RequestContext context = request.context();
        int number = UploadParameters.partNumber(context);
        UploadHeaderValidator.requireLength(context.headers(), context.body());
        MultipartPut.StoredPart part = put(request, number, NewContent.of(context.body()));
        return ChecksumCodec.addTo(
                response(context, part).header("ETag", part.content().etag().quoted()),
                reportedChecksums(part.upload(), context, part.content().checksums()));
    }

    /** Returns the checksums for the response, without one that was only computed for the future object. */
    private static List<StoredChecksum> reportedChecksums(
            Upload upload, S3RequestContext context, List<StoredChecksum> checksums) {
        Optional<Algorithm> requested = Optional.ofNullable(upload.checksumAlgorithm())
                .or(() -> context.body().declaredChecksum());
        return checksums.stream()
                .filter(stored ->
                        requested.filter(stored.checksum().algorithm()::equals).isPresent())
                .toList();
    }

    /** Copies a range of an object to a part. */
    private S3Response copy(S3Request.OfObject request) throws IOException {
        S3RequestContext context = request.context();
        int number = UploadParameters.partNumber(context);
        Requester requester = parser.requester(request);
        // A missing upload is reported before any error of the source.
        Upload upload = puts.find(requester, UploadParameters.target(request));
        ObjectCopy.Source source = parser.copySource(request);
        ObjectVersion found = copies.findSource(
                requester, source, request.bucket(), CopySourceRangeParser.selection(context.headers()));
        ByteRange range = CopySourceRangeParser.of(context.headers(), found.size());
        UploadHeaderValidator.requireCopyable(range.length());
        MultipartPut.StoredPart part;
        try (InputStream bytes = gets.content(found, source.key()).open(range)) {
            part = put(request, number, NewContent.of(bytes, OptionalLong.of(range.length()), buffers));
        }
        boolean versioned = source.object().bucket().versioning().wasEnabled();
        List<StoredChecksum> checksums =
                upload.checksumAlgorithm() == null ? List.of() : part.content().checksums();
        return response(context, part)
                .header(
                        "x-amz-copy-source-version-id",
                        versioned ? found.version().value() : null)
                .xml(xml -> write(xml, part.content(), checksums, part.modified()));
    }

    private MultipartPut.StoredPart put(S3Request.OfObject request, int number, NewContent content) throws IOException {
        MultipartPut.Target target = UploadParameters.target(request);
        RequestedEncryption encryption =
                EncryptionHeaders.ofPart(request.context().headers());
        CriticalHeaders.requireRead(request.context());
        return puts.putPart(parser.requester(request), target, number, encryption, content);
    }

    private static S3Response response(S3RequestContext context, MultipartPut.StoredPart part) {
        return EncryptionHeaders.addTo(
                S3Response.ok(), part.upload().attributes().protection().encryption(), context.headers());
    }

    private static void write(
            XmlWriter xml, UncommittedContent content, List<StoredChecksum> checksums, Instant modified) {
        xml.openRoot("CopyPartResult")
                .element("LastModified", modified)
                .element("ETag", content.etag().quoted());
        ChecksumCodec.write(xml, checksums);
        xml.close();
    }
}
