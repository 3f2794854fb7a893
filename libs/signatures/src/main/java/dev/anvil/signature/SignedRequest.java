package dev.anvil.signature;

import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;

/**
 * The parts of a request that signatures cover. {@code rawPath} is encoded as it was sent; {@code bucketInHost} is
 * empty if the path contains the bucket.
 */
public record SignedRequest(
        String method, String bucketInHost, String rawPath, QueryParameters parameters, RequestHeaders headers) {
    SignedRequest withHeaders(RequestHeaders headers) {
        return new SignedRequest(method, bucketInHost, rawPath, parameters, headers);
    }
}
