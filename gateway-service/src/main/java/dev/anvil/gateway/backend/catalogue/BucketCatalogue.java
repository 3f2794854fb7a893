package dev.anvil.gateway.backend.catalogue;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The buckets of all tenants. Changes name the caller for the audit log. */
public interface BucketCatalogue {
    Bucket create(NewBucket bucket, String caller);

    /** Returns the bucket of any owner, or empty if it does not exist. */
    Optional<Bucket> find(BucketName name);

    void delete(BucketName name, TenantId tenant, String caller);

    /**
     * Returns buckets whose names start with {@code prefix} and follow {@code after}; {@code limit} is at most 10,000.
     */
    BucketPage list(TenantId tenant, String prefix, String after, int limit);

    /** Sets a document of the tenant's bucket, or removes it if {@code document} is null. */
    Bucket putSetting(
            BucketName name, TenantId tenant, BucketSetting setting, @Nullable String document, String caller);

    /** Like {@link #putSetting}, but refused with CONFLICT if the setting has changed since the bucket was read. */
    Bucket replaceSetting(Bucket read, BucketSetting setting, @Nullable String document, String caller);
}
