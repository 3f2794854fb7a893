package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.protocol.s3.TenantBucketName;
import dev.anvil.s3.http.PercentDecoder;
import java.util.Locale;

/**
 * Determines the bucket and key of a request: from the path, or from the host name (virtual-hosted style) and the path.
 * The path is split before it is decoded, and decoded once, so keys are preserved exactly.
 */
record TargetResolver(String domain) {
    /** Parts that the request does not contain are empty. */
    record ObjectPath(String bucket, String key) {}

    ObjectPath parse(String host, String rawPath) {
        String path = rawPath.startsWith("/") ? rawPath.substring(1) : rawPath;
        String bucket = bucketFromHost(host);
        if (!bucket.isEmpty()) {
            return new ObjectPath(bucket, PercentDecoder.path(path));
        }
        int slash = path.indexOf('/');
        String bucketName = PercentDecoder.path(slash < 0 ? path : path.substring(0, slash));
        String key = slash < 0 ? "" : PercentDecoder.path(path.substring(slash + 1));
        return new ObjectPath(TenantBucketName.of(bucketName).bucket(), key);
    }

    boolean hasBucket(String host) {
        return !bucketFromHost(host).isEmpty();
    }

    /** Returns an empty string if the host does not contain a bucket. */
    String bucketFromHost(String host) {
        if (domain.isEmpty()) {
            return "";
        }
        String name = withoutPort(host).toLowerCase(Locale.ROOT);
        return name.endsWith("." + domain) ? name.substring(0, name.length() - domain.length() - 1) : "";
    }

    private static String withoutPort(String host) {
        int colon = host.length() - 1;
        while (colon > 0 && host.charAt(colon) >= '0' && host.charAt(colon) <= '9') {
            colon--;
        }
        return colon >= 0 && colon + 1 < host.length() && host.charAt(colon) == ':' ? host.substring(0, colon) : host;
    }
}
