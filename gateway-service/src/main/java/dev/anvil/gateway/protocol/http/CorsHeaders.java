package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.protocol.s3.PointInTimeBucket;
import dev.anvil.gateway.protocol.s3.S3Response.Header;
import dev.anvil.gateway.protocol.s3.cors.CorsPolicy;
import dev.anvil.model.BucketName;
import java.util.List;

/** The CORS headers, which are part of every response to a browser, including errors. */
final class CorsHeaders {
    private final BucketLookup buckets;

    CorsHeaders(BucketLookup buckets) {
        this.buckets = buckets;
    }

    List<Header> of(IncomingRequest incoming, String bucketName) {
        if (!incoming.headers().contains("origin") || !BucketName.isValid(bucketName)) {
            return List.of();
        }
        return buckets.find(PointInTimeBucket.presentName(new BucketName(bucketName)))
                .map(bucket -> CorsPolicy.headersFor(bucket, incoming.method(), incoming.headers()))
                .orElse(List.of());
    }
}
