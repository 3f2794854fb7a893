package dev.anvil.metadata.usage;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** The usage of buckets and tenants over all regions: exact for this region, as last reported for others. */
@GlobalComponent
public final class GlobalUsageReader {
    private final BucketStore buckets;
    private final RegionName ownRegion;
    private final Optional<RegionalUsageStore> localUsage;
    private final ReportedUsageRows reported;
    private final OwnedBucketRows owned;

    GlobalUsageReader(
            BucketStore buckets,
            RegionName ownRegion,
            Optional<RegionalUsageStore> localUsage,
            ReportedUsageRows reported,
            OwnedBucketRows owned) {
        this.buckets = buckets;
        this.ownRegion = ownRegion;
        this.localUsage = localUsage;
        this.reported = reported;
        this.owned = owned;
    }

    public BucketUsage of(BucketName name) {
        Bucket bucket = buckets.get(name);
        return of(Map.of(bucket.id(), bucket.region()));
    }

    /** Includes the deleted buckets that can be brought back. */
    public BucketUsage of(TenantId tenant) {
        return of(owned.of(tenant));
    }

    /** Leaves out what running restores, undeletions and merges of this region have reserved. */
    public BucketUsage withoutChanges(TenantId tenant) {
        return of(owned.of(tenant), RegionalUsageStore::withoutChanges);
    }

    /** Returns the usage of the other buckets of the same tenant. */
    public BucketUsage besides(Bucket bucket) {
        Map<BucketId, RegionName> others = new HashMap<>(owned.of(bucket.tenant()));
        others.remove(bucket.id());
        return of(others);
    }

    private BucketUsage of(Map<BucketId, RegionName> regions) {
        return of(regions, RegionalUsageStore::of);
    }

    private BucketUsage of(
            Map<BucketId, RegionName> regions, BiFunction<RegionalUsageStore, List<BucketId>, BucketUsage> readLocal) {
        Map<Boolean, List<BucketId>> byLocality = regions.entrySet().stream()
                .collect(Collectors.partitioningBy(
                        bucket -> localUsage.isPresent() && bucket.getValue().equals(ownRegion),
                        Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
        List<BucketId> local = byLocality.getOrDefault(true, List.of());
        List<BucketId> remote = byLocality.getOrDefault(false, List.of());
        BucketUsage sum = remote.isEmpty() ? BucketUsage.ZERO : reported.of(remote);
        return local.isEmpty() ? sum : sum.plus(readLocal.apply(localUsage.orElseThrow(), local));
    }
}
