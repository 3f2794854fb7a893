package dev.anvil.gateway.s3.settings;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.catalogue.BucketCatalogue;
import dev.anvil.gateway.catalogue.CatalogueChangeListeners;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.UnreadHeaderCheck;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Stores settings in the catalogue and invalidates this gateway's cache. */
@Component
final class BucketSettingUpdater {
    /** Sufficient for the largest setting, a website configuration; lifecycles have their own limit. */
    static final int MAX_DOCUMENT_BYTES = 128 * 1024;

    private final BucketCatalogue buckets;
    private final CatalogueChangeListeners listeners;

    BucketSettingUpdater(BucketCatalogue buckets, CatalogueChangeListeners listeners) {
        this.buckets = buckets;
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

    private void change(S3Request.OfBucket request, BucketSetting setting, @Nullable String document) {
        UnreadHeaderCheck.require(request.context().headers());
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
}
