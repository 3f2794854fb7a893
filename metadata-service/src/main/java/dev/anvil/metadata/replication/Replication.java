package dev.anvil.metadata.replication;

import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import java.util.List;

/**
 * A replication of a bucket. Usually without the secret of its target.
 *
 * @param id distinguishes the replications of the bucket
 * @param targetName the target that the tenant has chosen; empty if an operator has created the replication
 * @param prefixes empty if all keys are copied
 */
public record Replication(
        BucketId bucketId,
        long id,
        BucketName bucket,
        RegionName region,
        ReplicationTarget target,
        String targetName,
        List<String> prefixes) {
    /** Returns the text by which an operator selects it among the replications of its bucket. */
    String selector() {
        return targetName.isEmpty() ? target.url() : targetName;
    }
}
