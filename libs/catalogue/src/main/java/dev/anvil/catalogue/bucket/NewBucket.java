package dev.anvil.catalogue.bucket;

import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import java.util.Map;

/** The properties of a bucket to be created. The settings are documents by name. */
public record NewBucket(BucketName name, TenantId tenant, RegionName region, Map<String, String> settings) {
    public NewBucket {
        settings = Map.copyOf(settings);
    }
}
