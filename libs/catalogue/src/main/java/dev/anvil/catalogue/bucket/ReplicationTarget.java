package dev.anvil.catalogue.bucket;

import java.net.URI;

/**
 * The bucket of another S3 store to which the versions of a bucket are copied.
 *
 * @param endpoint without a slash at its end; with one, the AWS SDK would omit the slash at the beginning of a key
 * @param region the region that requests are signed for
 * @param sameVersionIds whether the other store keeps the ids and times of the originals
 */
public record ReplicationTarget(
        URI endpoint, String bucket, String region, String accessKey, String secretKey, boolean sameVersionIds) {
    public ReplicationTarget {
        if (!"http".equals(endpoint.getScheme()) && !"https".equals(endpoint.getScheme())
                || endpoint.getHost() == null
                || endpoint.getUserInfo() != null) {
            throw new IllegalArgumentException(
                    "the endpoint of the other store is a URL such as https://s3.example.com, not '" + endpoint + "'");
        }
        String url = endpoint.toString();
        if (url.endsWith("/")) {
            endpoint = URI.create(url.substring(0, url.length() - 1));
        }
    }

    public String url() {
        return endpoint + "/" + bucket;
    }

    /** Does not contain the secret. */
    @Override
    public String toString() {
        return "bucket " + bucket + " at " + endpoint;
    }
}
