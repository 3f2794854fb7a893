package dev.anvil.gateway.protocol.s3;

import dev.anvil.s3.http.PercentDecoder;

/**
 * A bucket name of the form {@code TENANT:BUCKET}, with which Ceph's clients refer to buckets of other tenants. Bucket
 * names are global here, so the tenant is only compared with the owner; it may be empty.
 */
public record TenantBucketName(String tenant, String bucket) {
    public static TenantBucketName of(String name) {
        int colon = name.indexOf(':');
        return colon < 0
                ? new TenantBucketName("", name)
                : new TenantBucketName(name.substring(0, colon), name.substring(colon + 1));
    }

    /** Parses the first segment of a request's path. */
    public static TenantBucketName of(S3RequestContext context) {
        String path = context.origin().path();
        String first = path.startsWith("/") ? path.substring(1) : path;
        int slash = first.indexOf('/');
        return of(PercentDecoder.path(slash < 0 ? first : first.substring(0, slash)));
    }
}
