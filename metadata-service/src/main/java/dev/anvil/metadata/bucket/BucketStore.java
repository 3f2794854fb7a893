package dev.anvil.metadata.bucket;

import dev.anvil.api.v1.DeletedBucket;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.invalidation.InvalidationNotifier;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.PointInTime;
import dev.anvil.model.Quota;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Creates, changes and deletes buckets. A bucket has a row in the global database and one in its region's database,
 * without a common transaction. The order of the steps makes a crash at any point harmless: a regional row without a
 * global one is never used, and a global row whose regional one is marked as deleted is an unfinished deletion, which
 * the next creation or deletion of that name completes. Versioning starts in the region before the setting is stored,
 * and stops after it. An interrupted change therefore keeps more versions than necessary, until the setting is put
 * again or {@link BucketVersionSynchronizer} corrects it.
 */
@GlobalComponent
public final class BucketStore {
    public static final int MAX_PAGE = 1_000;
    static final int MAX_BUCKETS_PER_TENANT = 10_000;
    private static final int MAX_DELETED = 1_000;

    private final BucketRows rows;
    private final LocalRegion localRegion;
    private final TransactionTemplate transactions;
    private final InvalidationNotifier notifier;
    private final InstantSource clock;

    BucketStore(
            BucketRows rows,
            LocalRegion localRegion,
            @Global TransactionTemplate transactions,
            InvalidationNotifier notifier,
            InstantSource clock) {
        this.rows = rows;
        this.localRegion = localRegion;
        this.transactions = transactions;
        this.notifier = notifier;
        this.clock = clock;
    }

    public Bucket create(NewBucket newBucket) {
        return create(
                newBucket,
                bucket -> localRegion.bucketsOf(bucket.region()).create(bucket.id(), bucket.versioning()),
                bucket -> localRegion.bucketsOf(bucket.region()).markDeletedIfEmpty(bucket.id()));
    }

    /** Creates a bucket whose regional row the caller creates, and deletes if the bucket is refused afterwards. */
    public Bucket create(NewBucket newBucket, Consumer<Bucket> createInRegion, Consumer<Bucket> deleteInRegion) {
        if (newBucket.name().value().contains(PointInTime.SEPARATOR)) {
            throw ServiceFailure.invalid("the name of a bucket cannot contain '" + PointInTime.SEPARATOR
                    + "', which is reserved for reading snapshots: " + newBucket.name());
        }
        requireAvailableName(newBucket);
        if (!rows.regionExists(newBucket.region())) {
            throw RefusalReason.INVALID_ARGUMENT.failure("unknown region '" + newBucket.region() + "'");
        }
        Bucket bucket = new Bucket(
                BucketId.create(),
                newBucket.name(),
                newBucket.tenant(),
                "",
                "",
                newBucket.region(),
                clock.instant().truncatedTo(ChronoUnit.MILLIS),
                newBucket.settings());
        createInRegion.accept(bucket);
        try {
            transactions.executeWithoutResult(_ -> insert(bucket));
        } catch (ServiceFailure e) {
            deleteInRegion.accept(bucket);
            throw e;
        }
        return get(newBucket.name());
    }

    public Bucket get(BucketName name) {
        return rows.find(name).orElseThrow(() -> BucketFailures.unknown(name));
    }

    /** Returns a bucket of this tenant in this region. Another tenant may have created it since authorization. */
    public Bucket getLocal(BucketName name, TenantId tenant) {
        Bucket bucket = rows.find(name)
                .filter(found -> found.isOwnedBy(tenant))
                .orElseThrow(() -> BucketFailures.unknown(name));
        if (!localRegion.serves(bucket.region())) {
            throw BucketFailures.otherRegion(bucket.region());
        }
        return bucket;
    }

    /** Returns the buckets that exist, by name and without their settings. */
    public List<Bucket> find(Collection<BucketId> ids) {
        return rows.find(ids);
    }

    public Page<Bucket> list(TenantId tenant, String prefix, String after, int limit) {
        return Page.of(rows.list(tenant, prefix, after, limit + 1), limit, bucket -> bucket);
    }

    /**
     * For operators: the buckets of one tenant, or of all tenants if the name is empty. Their settings are left out,
     * because those of one bucket can have megabytes.
     */
    public Page<Bucket> listAll(String tenant, String prefix, String after, int limit) {
        return Page.of(rows.listAll(tenant, prefix, after, limit + 1), limit, bucket -> bucket);
    }

    public Bucket setQuota(BucketName name, UnaryOperator<Quota> change) {
        return transactions.execute(_ -> {
            Bucket bucket = get(name);
            rows.setQuota(bucket.id(), change.apply(bucket.quotas().own()));
            notifier.bucketChanged(name.value());
            return get(name);
        });
    }

    public void delete(BucketName name, TenantId tenant) {
        Bucket bucket = rows.find(name)
                .filter(found -> found.tenant().equals(tenant))
                .orElseThrow(() -> BucketFailures.unknown(name));
        if (!localRegion.bucketsOf(bucket.region()).markDeletedIfEmpty(bucket.id())) {
            throw RefusalReason.BUCKET_NOT_EMPTY.failure("bucket '" + name
                    + "' is not empty: delete its objects, and if it was ever versioned, also their noncurrent versions and"
                    + " delete markers");
        }
        deleteRow(bucket);
    }

    /** Releases the name of a bucket that the region has deleted for good. */
    public void deleteName(BucketId bucket) {
        deleteRow(bucket, Duration.ZERO);
    }

    /** Returns the buckets of this region that can be brought back, the newest first. */
    public List<DeletedBucket> listDeleted(TenantId tenant) {
        return rows.listDeleted(tenant, localRegion.name(), MAX_DELETED);
    }

    /** Brings the last deleted bucket with this name back. It has its id and its settings, and so its history. */
    public Bucket undelete(BucketName name, TenantId tenant) {
        // A regional database that was restored to before an undeletion leaves the same state as an interrupted
        // deletion.
        rows.find(name)
                .filter(bucket -> bucket.isOwnedBy(tenant) && isDeletedInRegion(bucket))
                .ifPresent(this::completeDeletion);
        return transactions.execute(_ -> {
            requireRoomForBucket(tenant);
            if (!rows.undelete(name, tenant, localRegion.name())) {
                throw rows.find(name).isPresent()
                        ? RefusalReason.BUCKET_EXISTS.failure("a bucket with the name " + name + " exists")
                        : RefusalReason.NO_SUCH_BUCKET.failure(
                                "no bucket with the name " + name + " was deleted, or its history has expired");
            }
            Bucket bucket = get(name);
            RegionalBucketStore regional = localRegion.bucketsOf(bucket.region());
            // The regional database may have been restored in the meantime.
            regional.create(bucket.id(), bucket.versioning());
            regional.undelete(bucket.id());
            updateRegionalVersioning(bucket);
            regional.setNotifications(
                    bucket.id(),
                    name,
                    bucket.setting(BucketSetting.NOTIFICATION).orElse(null));
            if (bucket.setting(BucketSetting.LIFECYCLE).isPresent()) {
                rows.expireNow(bucket);
            }
            notifier.bucketChanged(name.value());
            return bucket;
        });
    }

    /** For operators: changes the bucket of any tenant. */
    public Bucket putSetting(BucketName name, String setting, @Nullable String document) {
        return putSetting(name, null, setting, document);
    }

    /** Changes the bucket if it belongs to this tenant; another one may have created it again since authorization. */
    public Bucket putSetting(BucketName name, @Nullable TenantId tenant, String setting, @Nullable String document) {
        return putSetting(name, tenant, setting, document, _ -> true);
    }

    /** @param isExpected tests the current document while the bucket is locked; a failed test is a conflict */
    public Bucket putSetting(
            BucketName name,
            @Nullable TenantId tenant,
            String setting,
            @Nullable String document,
            Predicate<Optional<String>> isExpected) {
        if (document != null) {
            var _ = BucketSettingsValidator.requireValid(Map.of(setting, document));
        } else if (isSetting(setting, BucketSetting.VERSIONING)) {
            throw ServiceFailure.invalid("versioning can be suspended, but not removed from a bucket");
        }
        transactions.executeWithoutResult(_ -> {
            Bucket bucket = getForUpdate(name, tenant);
            if (!isExpected.test(Optional.ofNullable(bucket.settings().get(setting)))) {
                throw RefusalReason.CONFLICT.failure("the setting '" + setting + "' of bucket '" + name
                        + "' was changed by another request: try again");
            }
            write(bucket, setting, document);
        });
        if (isSetting(setting, BucketSetting.VERSIONING)) {
            transactions.executeWithoutResult(_ -> endVersioning(getForUpdate(name, tenant)));
        }
        return get(name);
    }

    private void write(Bucket bucket, String setting, @Nullable String document) {
        boolean written = document == null
                ? rows.removeSetting(bucket.id(), setting)
                : rows.putSetting(bucket.id(), setting, document);
        if (!written) {
            throw RefusalReason.LIMIT_EXCEEDED.failure(
                    "the bucket has " + BucketSettingsValidator.MAX_SETTINGS + " settings, which is the maximum");
        }
        if (isSetting(setting, BucketSetting.LIFECYCLE) && document != null) {
            rows.expireNow(bucket);
        }
        if (isSetting(setting, BucketSetting.NOTIFICATION)) {
            localRegion.bucketsOf(bucket.region()).setNotifications(bucket.id(), bucket.name(), document);
        }
        if (isSetting(setting, BucketSetting.VERSIONING) || isSetting(setting, BucketSetting.OBJECT_LOCK)) {
            beginVersioning(get(bucket.name()));
        }
        notifier.bucketChanged(bucket.name().value());
    }

    private static boolean isSetting(String name, BucketSetting setting) {
        return name.equals(setting.documentName());
    }

    /** Enables versioning in the region before the setting is committed. */
    private void beginVersioning(Bucket bucket) {
        if (bucket.versioning() == Versioning.ENABLED) {
            updateRegionalVersioning(bucket);
        } else if (bucket.setting(BucketSetting.OBJECT_LOCK).isPresent()) {
            throw RefusalReason.INVALID_BUCKET_STATE.failure(
                    "bucket '" + bucket.name() + "' has object lock, which requires versioning to stay enabled");
        } else if (rows.isReplicated(bucket.id())) {
            throw RefusalReason.INVALID_BUCKET_STATE.failure(
                    "bucket '" + bucket.name() + "' is replicated, which requires versioning to stay enabled");
        } else if (localRegion.bucketsOf(bucket.region()).receivesReplicas(bucket.id())) {
            throw RefusalReason.INVALID_BUCKET_STATE.failure("another store replicates to bucket '" + bucket.name()
                    + "', which requires versioning to stay enabled: stop the"
                    + " replication there, and try again after five minutes");
        }
    }

    /** Ends versioning in the region after the setting was committed, unless it was enabled again in the meantime. */
    private void endVersioning(Bucket bucket) {
        if (bucket.versioning() != Versioning.ENABLED) {
            updateRegionalVersioning(bucket);
        }
    }

    private void updateRegionalVersioning(Bucket bucket) {
        if (!localRegion.bucketsOf(bucket.region()).setVersioning(bucket.id(), bucket.versioning())) {
            throw BucketFailures.unknown(bucket.name());
        }
    }

    /** Locks the row until the end of the caller's transaction. */
    public Bucket lock(BucketName name) {
        return getForUpdate(name, null);
    }

    /** Locks the row until the end of the transaction. */
    private Bucket getForUpdate(BucketName name, @Nullable TenantId tenant) {
        if (!rows.lock(name)) {
            throw BucketFailures.unknown(name);
        }
        Bucket bucket = get(name);
        if (tenant != null && !bucket.tenant().equals(tenant)) {
            throw BucketFailures.unknown(name);
        }
        return bucket;
    }

    /** Refuses a name that is in use. If the deletion of its bucket was interrupted, completes the deletion instead. */
    private void requireAvailableName(NewBucket newBucket) {
        Optional<Bucket> existing = rows.find(newBucket.name());
        if (existing.isEmpty()) {
            return;
        }
        Bucket bucket = existing.get();
        if (!isDeletedInRegion(bucket)) {
            throw BucketFailures.exists(bucket, newBucket.tenant());
        }
        completeDeletion(bucket);
    }

    private boolean isDeletedInRegion(Bucket bucket) {
        return localRegion.serves(bucket.region())
                && localRegion.bucketsOf(bucket.region()).isDeleted(bucket.id());
    }

    private void completeDeletion(Bucket bucket) {
        // Removes the remaining uploads, which cannot be found without the row.
        localRegion.bucketsOf(bucket.region()).markDeletedIfEmpty(bucket.id());
        deleteRow(bucket);
    }

    /** Locks the tenant until the end of the transaction. */
    private void requireRoomForBucket(TenantId tenant) {
        if (!rows.lockTenant(tenant)) {
            throw RefusalReason.NOT_FOUND.failure("unknown tenant " + tenant);
        }
        if (rows.count(tenant) >= MAX_BUCKETS_PER_TENANT) {
            throw RefusalReason.TOO_MANY_BUCKETS.failure(
                    "the tenant owns " + MAX_BUCKETS_PER_TENANT + " buckets, which is the maximum");
        }
    }

    private void insert(Bucket bucket) {
        requireRoomForBucket(bucket.tenant());
        if (!rows.insert(bucket)) {
            throw nameTaken(bucket);
        }
        // Gateways may have cached that this bucket does not exist.
        notifier.bucketChanged(bucket.name().value());
    }

    /** Returns the failure if another request created the bucket between the check and the insert. */
    private RuntimeException nameTaken(Bucket bucket) {
        return rows.find(bucket.name())
                .map(existing -> BucketFailures.exists(existing, bucket.tenant()))
                .orElseGet(() -> RefusalReason.CONFLICT.failure(
                        "bucket '" + bucket.name() + "' was changed by another request: try again"));
    }

    private void deleteRow(Bucket bucket) {
        RegionalBucketStore regional = localRegion.bucketsOf(bucket.region());
        Duration retention = regional.historyRetention(bucket.id());
        Duration limit = bucket.quotas().retention().history();
        Duration undoTime = limit != null && limit.compareTo(retention) < 0 ? limit : retention;
        transactions.executeWithoutResult(_ -> {
            // An undeletion may have completed this deletion and opened the bucket again.
            if (rows.lock(bucket.name())
                    && (regional.isDeleted(bucket.id()) || regional.markDeletedIfEmpty(bucket.id()))) {
                deleteRow(bucket.id(), undoTime);
            }
        });
    }

    private void deleteRow(BucketId bucket, Duration undoTime) {
        transactions.executeWithoutResult(
                _ -> rows.delete(bucket, undoTime).ifPresent(name -> notifier.bucketChanged(name.value())));
    }
}
