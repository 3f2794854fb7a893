package dev.anvil.gateway.memory;

import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.gateway.backend.catalogue.StagingBucketCatalogue;
import dev.anvil.memorycatalogue.MemoryObjects;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Staging buckets as ordinary buckets of another tenant. */
public final class MemoryStagingBuckets implements StagingBucketCatalogue {
    private final Map<BucketId, Bucket> open = new HashMap<>();
    private final MemoryBuckets buckets;
    private final MemoryObjects objects;

    MemoryStagingBuckets(MemoryBuckets buckets, MemoryObjects objects) {
        this.buckets = buckets;
        this.objects = objects;
    }

    public boolean isEmpty() {
        return open.isEmpty();
    }

    @Override
    public BucketId create(BucketId target) {
        BucketName name = new BucketName("staging-" + open.size());
        Bucket bucket = buckets.create(
                new NewBucket(name, MemoryGateway.user("globex").tenant().id(), MemoryGateway.REGION, Map.of()), "");
        open.put(bucket.id(), bucket);
        return bucket.id();
    }

    @Override
    public void publish(BucketId staging, Bucket target, @Nullable Retention retention, Author author, String caller) {
        objects.addAll(staging, target.id(), retention);
        delete(staging);
    }

    @Override
    public void delete(BucketId staging) {
        objects.clear(staging);
        Bucket bucket = Objects.requireNonNull(open.remove(staging));
        buckets.delete(bucket.name(), bucket.tenant(), "");
    }
}
