package dev.anvil.client;

import dev.anvil.admin.v1.TenantReplicationTarget;

/** A bucket of another store that a tenant can choose with PutBucketReplication. */
public record ReplicationTargetInfo(String tenant, String name, String url, String region, String accessKey) {
    /** Returns the destination that rules contain. */
    public String arn() {
        return "arn:aws:s3:::" + name;
    }

    static ReplicationTargetInfo of(TenantReplicationTarget message) {
        var target = message.getTarget();
        return new ReplicationTargetInfo(
                message.getTenant(),
                message.getName(),
                target.getEndpoint() + "/" + target.getBucket(),
                target.getRegion(),
                target.getAccessKey());
    }
}
