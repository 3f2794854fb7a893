package dev.anvil.gateway.backend.catalogue;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.queue.ReplicationRules;

/** The replications that tenants have chosen for their buckets. */
public interface ReplicationRuleCatalogue {
    ReplicationRules get(Bucket bucket);

    /** Refuses targets that do not belong to the owner of the bucket. The caller is named in the audit log. */
    void put(Bucket bucket, ReplicationRules rules, String caller);
}
