package dev.anvil.metadata.bucket;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A region in memory. Buckets in {@code full} are not empty, those in {@code uploading} have uploads, and those in
 * {@code receiving} receive replicas. With
 * {@code answersAreLost} it executes a call and then fails.
 */
final class FakeRegionalBuckets implements RegionalBucketStore {
    final Map<BucketId, Versioning> open = new ConcurrentHashMap<>();
    final Set<BucketId> closed = ConcurrentHashMap.newKeySet();
    final Set<BucketId> full = ConcurrentHashMap.newKeySet();
    final Set<BucketId> uploading = ConcurrentHashMap.newKeySet();
    final Set<BucketId> receiving = ConcurrentHashMap.newKeySet();
    volatile boolean answersAreLost;
    volatile Runnable afterClosing = () -> {};

    @Override
    public void create(BucketId bucket, Versioning versioning) {
        open.putIfAbsent(bucket, versioning);
    }

    @Override
    public boolean markDeletedIfEmpty(BucketId bucket) {
        if (full.contains(bucket)) {
            return false;
        }
        open.remove(bucket);
        closed.add(bucket);
        uploading.remove(bucket);
        afterClosing.run();
        return true;
    }

    @Override
    public Duration historyRetention(BucketId bucket) {
        return Duration.ZERO;
    }

    @Override
    public void undelete(BucketId bucket) {
        closed.remove(bucket);
    }

    @Override
    public boolean setVersioning(BucketId bucket, Versioning versioning) {
        boolean known = open.replace(bucket, versioning) != null;
        if (answersAreLost) {
            throw new IllegalStateException("the response is lost");
        }
        return known;
    }

    @Override
    public boolean receivesReplicas(BucketId bucket) {
        return receiving.contains(bucket);
    }

    @Override
    public boolean isDeleted(BucketId bucket) {
        return closed.contains(bucket);
    }

    @Override
    public void setNotifications(BucketId bucket, BucketName name, @Nullable String notifications) {}
}
