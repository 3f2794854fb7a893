package dev.anvil.gateway.memory;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.queue.ReplicationRules;
import dev.anvil.gateway.backend.catalogue.ReplicationRuleCatalogue;
import dev.anvil.model.BucketId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Accepts all targets. */
final class MemoryReplicationRules implements ReplicationRuleCatalogue {
    private final Map<BucketId, ReplicationRules> byBucket = new ConcurrentHashMap<>();

    @Override
    public ReplicationRules get(Bucket bucket) {
        return byBucket.getOrDefault(bucket.id(), ReplicationRules.NONE);
    }

    @Override
    public void put(Bucket bucket, ReplicationRules rules, String caller) {
        byBucket.put(bucket.id(), rules);
    }
}
