package dev.anvil.gateway.protocol.s3.listing;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.header.NumberParameter;
import java.util.List;

/** The parameters that ListObjects and ListObjectsV2 share. */
record ListRequest(Bucket bucket, String prefix, String delimiter, int limit, ListingKeyEncoder text) {
    static ListRequest of(S3Request.OfBucket request) {
        S3RequestContext context = request.context();
        return new ListRequest(
                request.bucket(),
                context.parameter("prefix").orElse(""),
                context.parameter("delimiter").orElse(""),
                pageSize(context),
                ListingKeyEncoder.of(context));
    }

    static int pageSize(S3RequestContext context) {
        return ListingMetadataLoader.pageSize(
                context, NumberParameter.page(context, "max-keys", ObjectCatalogue.MAX_PAGE));
    }

    ObjectPage page(ObjectCatalogue objects, StaleBucketRetry bucketRetry, String after) {
        if (limit == 0) {
            // An empty page is the last one, otherwise clients would continue forever.
            return new ObjectPage(List.of(), false, "");
        }
        return bucketRetry.call(
                bucket, current -> objects.list(new ListQuery(current.id(), prefix, delimiter, after, limit)));
    }
}
