package dev.anvil.gateway.protocol.s3.multipart;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;
import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadEntry;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.UploadQuery;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.catalogue.multipart.PartPage;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.object.MultipartPut;
import dev.anvil.gateway.operation.object.NewContent;
import dev.anvil.gateway.operation.object.NewObject;
import dev.anvil.gateway.protocol.s3.CriticalHeaders;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.NumberParameter;
import dev.anvil.gateway.protocol.s3.listing.ListingKeyEncoder;
import dev.anvil.gateway.protocol.s3.object.ObjectRequestParser;
import dev.anvil.model.Checksum;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;
import org.springframework.stereotype.Component;

/** Serves CreateMultipartUpload, AbortMultipartUpload, ListMultipartUploads and ListParts. */
@Component
final class MultipartUploadOperations implements S3OperationProvider {
    private static final int MAX_PAGE = 1000;

    private final ObjectRequestParser parser;
    private final MultipartPut puts;
    private final UploadCatalogue uploads;
    private final StaleBucketRetry bucketRetry;

    MultipartUploadOperations(
            ObjectRequestParser parser, MultipartPut puts, UploadCatalogue uploads, StaleBucketRetry bucketRetry) {
        this.parser = parser;
        this.puts = puts;
        this.uploads = uploads;
        this.bucketRetry = bucketRetry;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onObject(S3Operation.CREATE_MULTIPART_UPLOAD, this::create),
                onObject(S3Operation.ABORT_MULTIPART_UPLOAD, this::abort),
                onBucket(S3Operation.LIST_MULTIPART_UPLOADS, this::list),
                onObject(S3Operation.LIST_PARTS, this::listParts));
    }

    /** Creates an upload with the metadata of the future object. */
    private S3Response create(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        NewObject object = parser.newObject(request);
        UploadChecksumType checksum = UploadChecksumType.of(context.headers());
        CriticalHeaders.requireRead(context);
        MultipartPut.Begun upload =
                puts.begin(parser.requester(request), object, checksum.algorithm(), checksum.fullObject());
        return checksum.addTo(EncryptionHeaders.addTo(S3Response.ok(), upload.encryption(), context.headers()))
                .xml(xml -> xml.openRoot("InitiateMultipartUploadResult")
                        .element("Bucket", request.bucket().name().value())
                        .element("Key", request.key().value())
                        .element("UploadId", upload.id().value())
                        .close());
    }

    /** Aborts an upload and deletes its parts. */
    private S3Response abort(S3Request.OfObject request) {
        CriticalHeaders.requireRead(request.context());
        return bucketRetry.call(request.bucket(), bucket -> {
            uploads.abort(UploadParameters.target(request).in(bucket));
            return S3Response.noContent();
        });
    }

    /** Lists the incomplete uploads of a bucket. */
    private S3Response list(S3Request.OfBucket request) {
        S3RequestContext context = request.context();
        ListingKeyEncoder encoder = ListingKeyEncoder.of(context);
        String keyMarker = context.parameter("key-marker").orElse("");
        UploadQuery query = new UploadQuery(
                request.bucket().id(),
                context.parameter("prefix").orElse(""),
                context.parameter("delimiter").orElse(""),
                keyMarker,
                // The marker has no meaning without a key.
                keyMarker.isEmpty() ? "" : context.parameter("upload-id-marker").orElse(""),
                NumberParameter.page(context, "max-uploads", MAX_PAGE));
        UploadPage page = bucketRetry.call(request.bucket(), bucket -> uploads.list(query.withBucket(bucket.id())));
        return S3Response.ok().xml(xml -> write(xml, request.bucket(), query, encoder, page));
    }

    private static void write(
            XmlWriter xml, Bucket bucket, UploadQuery query, ListingKeyEncoder encoder, UploadPage page) {
        xml.openRoot("ListMultipartUploadsResult")
                .element("Bucket", bucket.name().value())
                .element("KeyMarker", encoder.encode(query.keyMarker()))
                .element("UploadIdMarker", query.uploadMarker());
        if (page.more()) {
            xml.element("NextKeyMarker", encoder.encode(page.nextKeyMarker()))
                    .element("NextUploadIdMarker", page.nextUploadMarker());
        }
        xml.element("Prefix", encoder.encode(query.prefix()));
        xml.optional("Delimiter", query.delimiter().isEmpty() ? null : encoder.encode(query.delimiter()));
        xml.optional("EncodingType", encoder.encoded() ? "url" : null);
        xml.element("MaxUploads", query.limit()).element("IsTruncated", page.more());
        for (UploadEntry entry : page.entries()) {
            if (entry instanceof Upload upload) {
                write(xml, bucket, encoder, upload);
            }
        }
        for (UploadEntry entry : page.entries()) {
            if (entry instanceof CommonPrefix common) {
                xml.open("CommonPrefixes")
                        .element("Prefix", encoder.encode(common.prefix()))
                        .close();
            }
        }
        xml.close();
    }

    private static void write(XmlWriter xml, Bucket bucket, ListingKeyEncoder encoder, Upload upload) {
        xml.open("Upload")
                .element("Key", encoder.encode(upload.key().value()))
                .element("UploadId", upload.id().value());
        UploadXml.ownerAndStorageClass(xml, bucket, upload);
        xml.element("Initiated", upload.initiated());
        UploadXml.checksum(xml, upload);
        xml.close();
    }

    private S3Response listParts(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        ListingKeyEncoder encoder = ListingKeyEncoder.of(context);
        int limit = NumberParameter.page(context, "max-parts", MAX_PAGE);
        int marker = NumberParameter.of(context, "part-number-marker", 0, Integer.MAX_VALUE)
                .orElse(0);
        PartPage page = bucketRetry.call(
                request.bucket(),
                bucket -> uploads.listParts(UploadParameters.target(request).in(bucket), marker, limit));
        return S3Response.ok().xml(xml -> write(xml, request, encoder, marker, limit, page));
    }

    private static void write(
            XmlWriter xml,
            S3Request.OfObject request,
            ListingKeyEncoder encoder,
            int marker,
            int limit,
            PartPage page) {
        Upload upload = page.upload();
        xml.openRoot("ListPartsResult")
                .element("Bucket", request.bucket().name().value())
                .element("Key", encoder.encode(request.key().value()))
                .element("UploadId", upload.id().value());
        UploadXml.ownerAndStorageClass(xml, request.bucket(), upload);
        xml.element("PartNumberMarker", marker);
        if (!page.parts().isEmpty()) {
            // Omitted on an empty page, because clients that rely on this element alone would start again at 0.
            xml.element("NextPartNumberMarker", page.parts().getLast().number());
        }
        xml.element("MaxParts", limit).element("IsTruncated", page.more());
        UploadXml.checksum(xml, upload);
        page.parts().forEach(part -> write(xml, upload, part));
        xml.close();
    }

    private static void write(XmlWriter xml, Upload upload, Part part) {
        xml.open("Part")
                .element("PartNumber", part.number())
                .element("LastModified", part.modified())
                .element("ETag", part.etag().quoted())
                .element("Size", part.size());
        Checksum.Algorithm declared = upload.checksumAlgorithm();
        ChecksumCodec.write(
                xml,
                part.checksums().stream()
                        .filter(stored -> declared == null
                                ? stored.checksum().algorithm() != NewContent.DEFAULT_CHECKSUM
                                : stored.checksum().algorithm() == declared)
                        .toList());
        xml.close();
    }
}
