package dev.anvil.metadata.usage;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The usage of buckets and tenants over all regions: exact for this region, as last reported for others. */
@GlobalComponent
public final class GlobalUsageReader {
    private final BucketStore buckets;
    private final RegionName ownRegion;
    private final Optional<RegionalUsageStore> localUsage;
    private final ReportedUsageRows reported;

    GlobalUsageReader(
            BucketStore buckets,
            RegionName ownRegion,
            Optional<RegionalUsageStore> localUsage,
            ReportedUsageRows reported) {
        this.buckets = buckets;
        this.ownRegion = ownRegion;
        this.localUsage = localUsage;
        this.reported = reported;
    }

    public BucketUsage of(BucketName name) {
        return of(List.of(buckets.get(name)));
    }

    public BucketUsage of(TenantId tenant) {
        return of(buckets.ofTenant(tenant));
    }

    public BucketUsage of(List<Bucket> bucketList) {
        Map<Boolean, List<BucketId>> byLocality = bucketList.stream()
                .collect(Collectors.partitioningBy(
                        bucket -> localUsage.isPresent() && bucket.region().equals(ownRegion),
                        Collectors.mapping(Bucket::id, Collectors.toList())));
        List<BucketId> local = byLocality.getOrDefault(true, List.of());
        List<BucketId> remote = byLocality.getOrDefault(false, List.of());
        BucketUsage sum = remote.isEmpty() ? BucketUsage.ZERO : reported.of(remote);
        return local.isEmpty() ? sum : sum.plus(localUsage.orElseThrow().of(local));
    }
}
