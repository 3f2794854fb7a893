package dev.anvil.client;

import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.DescribeBucketRequest;
import dev.anvil.api.v1.DescribeBucketResponse;
import java.util.HashSet;
import java.util.Set;

/**
 * The state of a bucket for one caller.
 *
 * @param objects all versions, and the parts of incomplete uploads
 * @param allowed the actions that the caller may perform, for example {@code object:write}
 */
public record BucketOverview(long objects, long bytes, boolean isPublic, Set<String> allowed) {
    public BucketOverview {
        allowed = Set.copyOf(allowed);
    }

    /** Returns the usage of a bucket, and what the caller may do with new keys that begin with the prefix. */
    public static BucketOverview of(BucketServiceBlockingStub server, String name, String prefix) {
        DescribeBucketResponse response = server.describeBucket(DescribeBucketRequest.newBuilder()
                .setBucketName(name)
                .setPrefix(prefix)
                .build());
        return new BucketOverview(
                response.getObjects(),
                response.getBytes(),
                response.getPublic(),
                Set.copyOf(response.getAllowedActionsList()));
    }

    public boolean allows(String action) {
        return allowed.contains(action);
    }

    /** A restore also writes and deletes objects. */
    public boolean allowsRestores() {
        return allowed.containsAll(Set.of("object:restore", "object:read-history", "object:write", "object:delete"));
    }

    /** Returns the permissions for the past of the bucket, which is read-only. */
    public BucketOverview withoutObjectChanges() {
        Set<String> remaining = new HashSet<>(allowed);
        remaining.removeAll(Set.of("object:write", "object:delete"));
        return new BucketOverview(objects, bytes, isPublic, remaining);
    }
}
