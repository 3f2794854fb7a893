package dev.anvil.metadata.replication;

import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;

/** The replication of a bucket. Usually without the secret of its target. */
public record Replication(BucketId id, BucketName bucket, RegionName region, ReplicationTarget target) {}
