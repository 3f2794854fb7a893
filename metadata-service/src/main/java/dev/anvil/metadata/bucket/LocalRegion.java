package dev.anvil.metadata.bucket;

import dev.anvil.model.RegionName;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** The region whose database this process uses, if any. Buckets can be created and deleted only there. */
@Component
record LocalRegion(RegionName name, Optional<RegionalBucketStore> buckets) {
    boolean serves(RegionName region) {
        return buckets.isPresent() && region.equals(name);
    }

    RegionalBucketStore bucketsOf(RegionName region) {
        return buckets.filter(_ -> region.equals(name)).orElseThrow(() -> BucketFailures.otherRegion(region));
    }
}
