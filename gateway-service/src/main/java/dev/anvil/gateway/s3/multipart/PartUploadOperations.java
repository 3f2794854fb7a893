package dev.anvil.gateway.s3.multipart;

import static dev.anvil.gateway.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.gateway.content.ContentCopier;
import dev.anvil.gateway.content.ContentWriter;
import dev.anvil.gateway.content.RequiredDigests;
import dev.anvil.gateway.encryption.DataKey;
import dev.anvil.gateway.encryption.NewObjectDataKey;
import dev.anvil.gateway.s3.CriticalHeaders;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.gateway.s3.S3OperationHandler;
import dev.anvil.gateway.s3.S3OperationProvider;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestContext;
import dev.anvil.gateway.s3.S3Response;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.gateway.s3.encryption.ObjectEncryptionKeyResolver;
import dev.anvil.gateway.s3.header.ChecksumCodec;
import dev.anvil.gateway.s3.header.CopySourceRangeParser;
import dev.anvil.gateway.s3.header.UploadHeaderValidator;
import dev.anvil.gateway.s3.object.CopySourceLookup;
import dev.anvil.model.ByteRange;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Serves UploadPart and UploadPartCopy. */
@Component
final class PartUploadOperations implements S3OperationProvider {
    private final CopySourceLookup sources;
    private final ContentWriter writer;
    private final ContentCopier copier;
    private final ObjectEncryptionKeyResolver keys;
    private final UploadCatalogue uploads;
    private final StaleBucketRetry bucketRetry;

    PartUploadOperations(
            CopySourceLookup sources,
            ContentWriter writer,
            ContentCopier copier,
            ObjectEncryptionKeyResolver keys,
            UploadCatalogue uploads,
            StaleBucketRetry bucketRetry) {
        this.sources = sources;
        this.writer = writer;
        this.copier = copier;
        this.keys = keys;
        this.uploads = uploads;
        this.bucketRetry = bucketRetry;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onObject(S3Operation.UPLOAD_PART, this::upload), onObject(S3Operation.UPLOAD_PART_COPY, this::copy));
    }

    /** Stores a part, after checking that the upload exists. */
    private S3Response upload(S3Request.OfObject request) throws IOException {
        S3RequestContext context = request.context();
        int number = UploadParameters.partNumber(context);
        UploadHeaderValidator.requireLength(context.headers(), context.body());
        Upload upload = find(request);
        Set<Algorithm> checksums = checksums(upload, context);
        Optional<NewObjectDataKey> dataKey = keys.forPart(context.headers(), request.bucket(), upload);
        CriticalHeaders.requireRead(context);
        RequiredDigests digests = RequiredDigests.of(checksums, request.bucket(), upload.attributes());
        UncommittedContent content = writer.write(context.body().open(digests.algorithms()), dataKey.orElse(null))
                .toStoredContent(digests);
        commit(request, number, content);
        return ChecksumCodec.addTo(
                ObjectEncryptionKeyResolver.addTo(
                        S3Response.ok().header("ETag", content.etag().quoted()),
                        dataKey.map(NewObjectDataKey::encryption),
                        context.headers()),
                reportedChecksums(upload, context, content.checksums()));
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

    /** The upload determines the checksum algorithm of its parts. A different one is refused. */
    private static Set<Algorithm> checksums(Upload upload, S3RequestContext context) {
        Algorithm algorithm = upload.checksumAlgorithm();
        Optional<Algorithm> declared = context.body().declaredChecksum();
        if (algorithm == null) {
            Set<Algorithm> all = EnumSet.of(UploadChecksumType.DEFAULT_ALGORITHM);
            declared.ifPresent(all::add);
            return all;
        }
        if (declared.isPresent() && declared.get() != algorithm) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "Checksum Type mismatch occurred, expected checksum Type: " + algorithm.name()
                            + ", actual checksum Type: " + declared.get().name());
        }
        return Set.of(algorithm);
    }

    /** Copies a range of an object to a part. */
    private S3Response copy(S3Request.OfObject request) throws IOException {
        S3RequestContext context = request.context();
        int number = UploadParameters.partNumber(context);
        Upload upload = find(request);
        CopySourceLookup.Source source = sources.find(request, CopySourceRangeParser.selection(context.headers()));
        ByteRange range =
                CopySourceRangeParser.of(context.headers(), source.version().size());
        UploadHeaderValidator.requireCopyable(range.length());
        Optional<DataKey> sourceKey = keys.toCopy(context.headers(), source.version());
        Optional<NewObjectDataKey> targetKey = keys.forPart(context.headers(), request.bucket(), upload);
        Algorithm algorithm = upload.checksumAlgorithm();
        Set<Algorithm> checksums = Set.of(algorithm == null ? UploadChecksumType.DEFAULT_ALGORITHM : algorithm);
        CriticalHeaders.requireRead(context);
        RequiredDigests digests = RequiredDigests.of(checksums, request.bucket(), upload.attributes());
        UncommittedContent content = copier.copy(
                        source.version(), sourceKey.orElse(null), range, digests.algorithms(), targetKey.orElse(null))
                .toStoredContent(digests);
        Instant modified = commit(request, number, content);
        String sourceVersion = source.bucket().versioning().wasEnabled()
                ? source.version().version().value()
                : null;
        return ObjectEncryptionKeyResolver.addTo(
                        S3Response.ok(), targetKey.map(NewObjectDataKey::encryption), context.headers())
                .header("x-amz-copy-source-version-id", sourceVersion)
                .xml(xml -> write(xml, content, algorithm == null ? List.of() : content.checksums(), modified));
    }

    private static void write(
            XmlWriter xml, UncommittedContent content, List<StoredChecksum> checksums, Instant modified) {
        xml.openRoot("CopyPartResult")
                .element("LastModified", modified)
                .element("ETag", content.etag().quoted());
        ChecksumCodec.write(xml, checksums);
        xml.close();
    }

    private Upload find(S3Request.OfObject request) {
        return bucketRetry.call(request.bucket(), bucket -> uploads.lookUp(UploadParameters.in(bucket, request)));
    }

    /** Returns the time of the part. */
    private Instant commit(S3Request.OfObject request, int number, UncommittedContent content) {
        return writer.commit(
                request.bucket(),
                content,
                () -> bucketRetry.call(
                        request.bucket(),
                        bucket -> uploads.commitPart(
                                new PartCommit(UploadParameters.in(bucket, request), number, content))));
    }
}
