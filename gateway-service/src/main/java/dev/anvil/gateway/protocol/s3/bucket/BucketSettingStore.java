package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads settings, stores them in the catalogue and invalidates this gateway's cache. */
@Component
final class BucketSettingStore {
    /** Sufficient for the largest setting, a website configuration; lifecycles have their own limit. */
    static final int MAX_DOCUMENT_BYTES = 128 * 1024;

    private static final Retry AFTER_CONFLICT = Retry.of(
            "bucket-setting",
            RetryConfig.custom()
                    .maxAttempts(8)
                    .waitDuration(Duration.ZERO)
                    .retryOnException(failure -> failure instanceof ServiceFailure e && e.is(RefusalReason.CONFLICT))
                    .build());

    private final BucketCatalogue buckets;
    private final BucketLookup lookup;
    private final InvalidationListeners listeners;

    BucketSettingStore(BucketCatalogue buckets, BucketLookup lookup, InvalidationListeners listeners) {
        this.buckets = buckets;
        this.lookup = lookup;
        this.listeners = listeners;
    }

    byte[] body(S3Request.OfBucket request) {
        return body(request, MAX_DOCUMENT_BYTES);
    }

    byte[] body(S3Request.OfBucket request, int maxBytes) {
        return request.context().body().readFully(maxBytes);
    }

    void put(S3Request.OfBucket request, BucketSetting setting, String document) {
        change(request, setting, document);
    }

    void remove(S3Request.OfBucket request, BucketSetting setting) {
        change(request, setting, null);
    }

    /**
     * Changes a part of a setting without losing concurrent changes: if the setting has changed since it was read, the
     * function is applied again. An empty document stands for a missing setting.
     */
    void update(S3Request.OfBucket request, BucketSetting setting, UnaryOperator<Optional<String>> change) {
        AFTER_CONFLICT.executeRunnable(() -> {
            Bucket bucket = current(request);
            String document = change.apply(bucket.setting(setting)).orElse(null);
            try {
                buckets.replaceSetting(
                        bucket, setting, document, request.context().caller().description());
            } finally {
                listeners.bucketChanged(bucket.name());
            }
        });
    }

    private void change(S3Request.OfBucket request, BucketSetting setting, @Nullable String document) {
        Bucket bucket = request.bucket();
        try {
            buckets.putSetting(
                    bucket.name(),
                    bucket.tenant(),
                    setting,
                    document,
                    request.context().caller().description());
        } finally {
            listeners.bucketChanged(bucket.name());
        }
    }

    /**
     * Looks up the bucket without the cache, because the setting may have just been changed through another gateway.
     */
    Bucket current(S3Request.OfBucket request) {
        if (request.bucket().id().at() != null) {
            return request.bucket();
        }
        return lookup.findUncached(request.bucket().name())
                .filter(found -> found.isOwnedBy(request.bucket().tenant()))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.NO_SUCH_BUCKET)
                        .with("BucketName", request.bucket().name().value()));
    }

    /** Returns the stored document of a setting, or fails with this code if the bucket has none. */
    String require(S3Request.OfBucket request, BucketSetting setting, S3ErrorCode missing) {
        return current(request)
                .setting(setting)
                .orElseThrow(() -> new S3ErrorException(missing)
                        .with("BucketName", request.bucket().name().value()));
    }
}
