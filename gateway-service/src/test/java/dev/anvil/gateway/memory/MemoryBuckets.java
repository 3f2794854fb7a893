package dev.anvil.gateway.memory;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.gateway.backend.catalogue.BucketPage;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Buckets in memory with a cache that can be outdated. */
public final class MemoryBuckets implements BucketCatalogue, BucketLookup {
    private final NavigableMap<BucketName, Bucket> buckets = new TreeMap<>();
    private final InstantSource clock;
    private Runnable beforeNextReplacement = () -> {};
    private Predicate<BucketId> isEmpty = _ -> true;
    private final Map<BucketName, Bucket> stale = new HashMap<>();

    /** The callers that have changed buckets, for the audit log. */
    public final List<String> callers = new ArrayList<>();

    public MemoryBuckets(InstantSource clock) {
        this.clock = clock;
    }

    void judgeEmptinessBy(Predicate<BucketId> judge) {
        isEmpty = judge;
    }

    /** Look-ups return this bucket until the cache is bypassed. */
    public void remember(Bucket bucket) {
        stale.put(bucket.name(), bucket);
    }

    @Override
    public Bucket create(NewBucket requested, String caller) {
        callers.add(caller);
        Bucket existing = buckets.get(requested.name());
        if (existing != null) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.CONFLICT,
                    existing.isOwnedBy(requested.tenant()) ? "BUCKET_ALREADY_OWNED" : "BUCKET_EXISTS",
                    "exists");
        }
        Bucket bucket = new Bucket(
                BucketId.create(),
                requested.name(),
                requested.tenant(),
                MemoryGateway.canonicalId(requested.tenant()),
                "owner",
                requested.region(),
                clock.instant(),
                requested.settings());
        buckets.put(bucket.name(), bucket);
        return bucket;
    }

    @Override
    public Optional<Bucket> find(BucketName name) {
        return Optional.ofNullable(stale.getOrDefault(name, buckets.get(name)));
    }

    @Override
    public Optional<Bucket> findUncached(BucketName name) {
        stale.remove(name);
        return Optional.ofNullable(buckets.get(name));
    }

    boolean exists(BucketId id) {
        return buckets.values().stream().anyMatch(bucket -> bucket.id().equals(id));
    }

    Optional<Versioning> versioning(BucketId id) {
        return buckets.values().stream()
                .filter(bucket -> bucket.id().equals(id))
                .findFirst()
                .map(Bucket::versioning);
    }

    @Override
    public void delete(BucketName name, TenantId tenant, String caller) {
        callers.add(caller);
        Bucket bucket = buckets.get(name);
        if (bucket == null) {
            throw new ServiceFailure(ServiceFailure.Kind.NOT_FOUND, "NO_SUCH_BUCKET", "no bucket " + name);
        }
        if (!isEmpty.test(bucket.id())) {
            throw new ServiceFailure(ServiceFailure.Kind.CONFLICT, "BUCKET_NOT_EMPTY", "not empty");
        }
        buckets.remove(name);
    }

    @Override
    public BucketPage list(TenantId tenant, String prefix, String after, int limit) {
        List<Bucket> found = buckets.values().stream()
                .filter(bucket -> bucket.isOwnedBy(tenant)
                        && bucket.name().value().startsWith(prefix)
                        && bucket.name().value().compareTo(after) > 0)
                .toList();
        return new BucketPage(found.stream().limit(limit).toList(), found.size() > limit);
    }

    @Override
    public Bucket putSetting(
            BucketName name, TenantId tenant, BucketSetting setting, @Nullable String document, String caller) {
        callers.add(caller);
        Bucket old = buckets.get(name);
        if (old == null || !old.isOwnedBy(tenant)) {
            throw new ServiceFailure(ServiceFailure.Kind.NOT_FOUND, "NO_SUCH_BUCKET", "no bucket " + name);
        }
        Map<String, String> settings = new HashMap<>(old.settings());
        if (document == null) {
            settings.remove(setting.documentName());
        } else {
            settings.put(setting.documentName(), document);
        }
        Bucket changed = new Bucket(
                old.id(),
                old.name(),
                old.tenant(),
                old.ownerId(),
                old.ownerName(),
                old.region(),
                old.created(),
                settings);
        buckets.put(name, changed);
        return changed;
    }

    /** Sets the quotas of a bucket. */
    public void limit(BucketName name, Bucket.Quotas quotas) {
        buckets.computeIfPresent(
                name,
                (_, old) -> new Bucket(
                        old.id(),
                        old.name(),
                        old.tenant(),
                        old.tenantName(),
                        old.ownerId(),
                        old.ownerName(),
                        old.region(),
                        old.created(),
                        old.settings(),
                        quotas));
    }

    /** Moves a bucket to another region. */
    public void moveTo(RegionName region, BucketName name) {
        buckets.computeIfPresent(
                name,
                (_, old) -> new Bucket(
                        old.id(),
                        old.name(),
                        old.tenant(),
                        old.ownerId(),
                        old.ownerName(),
                        region,
                        old.created(),
                        old.settings()));
    }

    /** Runs the action before the next conditional change, as if another gateway had been faster. */
    public void beforeNextReplacement(Runnable action) {
        beforeNextReplacement = action;
    }

    @Override
    public Bucket replaceSetting(Bucket read, BucketSetting setting, @Nullable String document, String caller) {
        Runnable action = beforeNextReplacement;
        beforeNextReplacement = () -> {};
        action.run();
        if (!find(read.name()).flatMap(current -> current.setting(setting)).equals(read.setting(setting))) {
            throw RefusalReason.CONFLICT.failure("the setting was changed");
        }
        return putSetting(read.name(), read.tenant(), setting, document, caller);
    }
}
