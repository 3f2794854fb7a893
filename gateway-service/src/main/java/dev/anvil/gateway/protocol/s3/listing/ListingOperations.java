package dev.anvil.gateway.protocol.s3.listing;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.protocol.s3.PointInTimeBucket;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.header.PageTokenCodec;
import dev.anvil.gateway.protocol.s3.header.VersionParameter;
import dev.anvil.gateway.protocol.s3.listing.ListingMetadataLoader.Described;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Serves ListObjects, ListObjectsV2 and ListObjectVersions. */
@Component
final class ListingOperations implements S3OperationProvider {
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final ListingMetadataLoader metadata;

    ListingOperations(ObjectCatalogue objects, StaleBucketRetry bucketRetry, ListingMetadataLoader metadata) {
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.metadata = metadata;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.LIST_OBJECTS, this::list),
                onBucket(S3Operation.LIST_OBJECTS_V2, this::listV2),
                onBucket(S3Operation.LIST_OBJECT_VERSIONS, this::listVersions));
    }

    /** The client names the key after which the next page starts. */
    private S3Response list(S3Request.OfBucket request) {
        ListRequest listRequest = ListRequest.of(request);
        String marker = request.context().parameter("marker").orElse("");
        ObjectPage page = listRequest.page(objects, bucketRetry, marker);
        return S3Response.ok().xml(xml -> write(xml, listRequest, marker, page));
    }

    private static void write(XmlWriter xml, ListRequest listRequest, String marker, ObjectPage page) {
        ListingKeyEncoder encoder = listRequest.text();
        ListingXml listing = new ListingXml(xml, encoder, Map.of());
        xml.openRoot("ListBucketResult")
                .element("Name", PointInTimeBucket.nameOf(listRequest.bucket()).value())
                // boto3 always requests the encoding, but does not decode this element in version 1.
                .element("Prefix", encoder.encodeIfInvalidInXml(listRequest.prefix()))
                .element("Marker", encoder.encode(marker));
        // Without a delimiter clients continue after the last key. A page that read only delete markers has none.
        if (page.more() && (!listRequest.delimiter().isEmpty() || page.entries().isEmpty())) {
            xml.element("NextMarker", encoder.encode(page.nextAfter()));
        }
        xml.element("MaxKeys", listRequest.limit());
        listing.optional("Delimiter", listRequest.delimiter());
        xml.optional("EncodingType", encoder.encoded() ? "url" : null);
        xml.element("IsTruncated", page.more());
        listing.contents(page.entries(), listRequest.bucket());
        listing.commonPrefixes(page.entries());
        xml.close();
    }

    /** A token contains the starting point of the next page. */
    private S3Response listV2(S3Request.OfBucket request) {
        S3RequestContext context = request.context();
        ListRequest listRequest = ListRequest.of(request);
        String startAfter = context.parameter("start-after").orElse("");
        String token = context.parameters().get("continuation-token");
        // The token takes precedence, because its page was already created with start-after.
        String after = token == null || token.isEmpty() ? startAfter : PageTokenCodec.decode(token);
        Described<ObjectPage> page = metadata.describe(request, listRequest.page(objects, bucketRetry, after));
        boolean withOwner = context.parameter("fetch-owner")
                .filter("true"::equalsIgnoreCase)
                .isPresent();
        Bucket owner = withOwner ? request.bucket() : null;
        return S3Response.ok().xml(xml -> writeV2(xml, listRequest, startAfter, token, page, owner));
    }

    private static void writeV2(
            XmlWriter xml,
            ListRequest listRequest,
            String startAfter,
            @Nullable String token,
            Described<ObjectPage> described,
            @Nullable Bucket owner) {
        ObjectPage page = described.page();
        ListingKeyEncoder encoder = listRequest.text();
        ListingXml listing = new ListingXml(xml, encoder, described.metadata());
        xml.openRoot("ListBucketResult")
                .element("Name", PointInTimeBucket.nameOf(listRequest.bucket()).value())
                .element("Prefix", encoder.encode(listRequest.prefix()))
                .element("KeyCount", page.entries().size())
                .element("MaxKeys", listRequest.limit());
        listing.optional("Delimiter", listRequest.delimiter());
        xml.optional("EncodingType", encoder.encoded() ? "url" : null);
        xml.element("IsTruncated", page.more());
        xml.optional("ContinuationToken", token);
        if (page.more()) {
            xml.element("NextContinuationToken", PageTokenCodec.encode(page.nextAfter()));
        }
        listing.optional("StartAfter", startAfter);
        listing.contents(page.entries(), owner);
        listing.commonPrefixes(page.entries());
        xml.close();
    }

    /** Lists all versions and delete markers, newest first for each key. */
    private S3Response listVersions(S3Request.OfBucket request) {
        S3RequestContext context = request.context();
        ListingKeyEncoder encoder = ListingKeyEncoder.of(context);
        VersionQuery query = versionQuery(request);
        VersionPage page = query.limit() == 0
                ? new VersionPage(List.of(), false, "", "")
                : bucketRetry.call(request.bucket(), bucket -> objects.listVersions(query.withBucket(bucket.id())));
        Described<VersionPage> described = metadata.describe(request, page);
        return S3Response.ok().xml(xml -> writeVersions(xml, request.bucket(), query, encoder, described));
    }

    private static VersionQuery versionQuery(S3Request.OfBucket request) {
        S3RequestContext context = request.context();
        String keyMarker = context.parameter("key-marker").orElse("");
        String versionMarker = context.parameter("version-id-marker").orElse("");
        if (!versionMarker.isEmpty()) {
            VersionParameter.parse(versionMarker);
            if (keyMarker.isEmpty()) {
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_ARGUMENT, "A version-id marker cannot be specified without a key marker.");
            }
        }
        return new VersionQuery(
                request.bucket().id(),
                context.parameter("prefix").orElse(""),
                context.parameter("delimiter").orElse(""),
                keyMarker,
                versionMarker,
                ListRequest.pageSize(context));
    }

    private static void writeVersions(
            XmlWriter xml,
            Bucket bucket,
            VersionQuery query,
            ListingKeyEncoder encoder,
            Described<VersionPage> described) {
        VersionPage page = described.page();
        ListingXml listing = new ListingXml(xml, encoder, described.metadata());
        xml.openRoot("ListVersionsResult")
                .element("Name", PointInTimeBucket.nameOf(bucket).value())
                .element("Prefix", encoder.encode(query.prefix()))
                .element("KeyMarker", encoder.encode(query.keyMarker()))
                .element("VersionIdMarker", query.versionMarker());
        if (page.more()) {
            xml.element("NextKeyMarker", encoder.encode(page.nextKeyMarker()));
            xml.optional("NextVersionIdMarker", page.nextVersionMarker().isEmpty() ? null : page.nextVersionMarker());
        }
        xml.element("MaxKeys", query.limit());
        listing.optional("Delimiter", query.delimiter());
        xml.optional("EncodingType", encoder.encoded() ? "url" : null);
        xml.element("IsTruncated", page.more());
        listing.versions(page.entries(), bucket);
        listing.commonPrefixes(page.entries());
        xml.close();
    }
}
