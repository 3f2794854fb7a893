package dev.anvil.gateway.backend.catalogue;

import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;

/** Reads the usage from the catalogue. */
public interface UsageSource {
    Usage ofBucket(BucketName bucket);

    Usage ofTenant(TenantId tenant);
}
