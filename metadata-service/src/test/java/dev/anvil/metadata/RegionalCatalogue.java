package dev.anvil.metadata;

import static org.awaitility.Awaitility.await;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.blob.BlobPlacementStore;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.blob.ShardAgeSettings;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.bucket.RegionalBucketRows;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.ServedDatabase;
import dev.anvil.metadata.feed.FeedStore;
import dev.anvil.metadata.history.HistoryExpiry;
import dev.anvil.metadata.listing.GatewayListings;
import dev.anvil.metadata.listing.ObjectLister;
import dev.anvil.metadata.multipart.MultipartUploadCompleter;
import dev.anvil.metadata.multipart.MultipartUploadStore;
import dev.anvil.metadata.object.ObjectVersionCommitter;
import dev.anvil.metadata.object.ObjectVersionDeleter;
import dev.anvil.metadata.object.ObjectVersionFinder;
import dev.anvil.metadata.object.ObjectVersionUpdater;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.metadata.usage.RegionalUsageStore;
import dev.anvil.model.Author;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.DriveId;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The catalogue of a region on a separate database, with short methods for common test steps. */
public final class RegionalCatalogue implements AutoCloseable {
    public static final DigestCipher DIGESTS = new DigestCipher(new byte[32]);

    public static final int CONNECTIONS = 24;
    public static final ShardAgeSettings RULES =
            new ShardAgeSettings(Duration.ofHours(24), Duration.ofHours(48), Duration.ofSeconds(30));
    public static final HistorySettings WITHOUT_HISTORY = new HistorySettings(Duration.ZERO, Duration.ofSeconds(1));
    public static final List<DriveId> DRIVES = IntStream.range(0, 6)
            .mapToObj(drive -> new DriveId(new UUID(0x4000, drive + 1)))
            .toList();
    private static final RedundancyScheme SCHEME = new RedundancyScheme(4, 2);
    private static final int UNIT_BYTES = 262_144;

    private final ServedDatabase pool;
    public final JdbcClient jdbc;
    public final RegionalDatabase database;
    public final RegionalBucketRows buckets;
    public final ObjectVersionCommitter commits;
    public final ObjectVersionFinder lookups;
    public final ObjectVersionDeleter deletions;
    public final ObjectVersionUpdater updates;
    public final GatewayListings listings;
    public final MultipartUploadStore uploads;
    public final MultipartUploadCompleter completions;
    public final BlobPlacementStore blobs;
    public final RegionalUsageStore usage;
    public final HistoryExpiry expiry;
    public final FeedStore feeds;

    public RegionalCatalogue() {
        this(RULES);
    }

    public RegionalCatalogue(ShardAgeSettings rules) {
        this(rules, new ServedDatabase(Schema.REGIONAL, CONNECTIONS));
    }

    public RegionalCatalogue(ShardAgeSettings rules, ServedDatabase pool) {
        this.pool = pool;
        jdbc = pool.jdbc();
        database = new RegionalDatabase(jdbc, pool.transactions());
        BlobSqlParameters parameters = new BlobSqlParameters(rules);
        buckets = new RegionalBucketRows(database, rules, WITHOUT_HISTORY);
        commits = new ObjectVersionCommitter(database, DIGESTS, parameters);
        lookups = new ObjectVersionFinder(database, DIGESTS);
        deletions = new ObjectVersionDeleter(database, DIGESTS, parameters, InstantSource.system());
        updates = new ObjectVersionUpdater(database, DIGESTS);
        listings = new GatewayListings(new ObjectLister(database, DIGESTS));
        uploads = new MultipartUploadStore(database, DIGESTS, parameters, InstantSource.system());
        completions = new MultipartUploadCompleter(database, DIGESTS, parameters);
        blobs = new BlobPlacementStore(database, rules);
        usage = new RegionalUsageStore(database);
        feeds = new FeedStore(database, DIGESTS);
        expiry = new HistoryExpiry(database, WITHOUT_HISTORY, rules);
    }

    public BucketId bucket(Versioning versioning) {
        BucketId bucket = BucketId.create();
        buckets.create(bucket, versioning);
        return bucket;
    }

    public static BlobLayout blob(long length) {
        return blob(length, Instant.now());
    }

    public static BlobLayout blob(long length, Instant created) {
        BlobId id = BlobId.create(created);
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < SCHEME.shards(); slot++) {
            shards.put(slot, new ShardPlacement(DRIVES.get(slot), ShardId.of(id, slot)));
        }
        return new BlobLayout(id, length, SCHEME, UNIT_BYTES, shards);
    }

    /** Returns a unique entity tag, which distinguishes versions. */
    public static ETag etag(Object of) {
        return new ETag("%032x".formatted(of.hashCode() & 0xffff_ffffL));
    }

    public static VersionId versionId() {
        return VersionId.create(Instant.now());
    }

    public static WritePreconditions ifMatch(String etag) {
        return WritePreconditions.onTag(etag, null);
    }

    public static WritePreconditions ifNoneMatch(String etag) {
        return WritePreconditions.onTag(null, etag);
    }

    public static ObjectCommit commit(BucketId bucket, String key, long size) {
        return commit(bucket, key, size, WritePreconditions.NONE);
    }

    public static ObjectCommit commit(BucketId bucket, String key, long size, WritePreconditions preconditions) {
        return commit(bucket, key, versionId(), size, size == 0 ? null : blob(size), preconditions);
    }

    /** Returns the commit of an object whose content, if any, is in one blob. */
    public static ObjectCommit commit(
            BucketId bucket,
            String key,
            VersionId id,
            long size,
            @Nullable BlobLayout blob,
            WritePreconditions preconditions) {
        return new ObjectCommit(
                bucket,
                new ObjectKey(key),
                id,
                new UncommittedContent(size, etag(id), List.of(), blob),
                ObjectAttributes.NONE,
                preconditions,
                null,
                null);
    }

    public static ObjectCommit commitBy(@Nullable Author author, BucketId bucket, String key, long size) {
        ObjectCommit plain = commit(bucket, key, size);
        return new ObjectCommit(
                bucket,
                plain.key(),
                plain.version(),
                plain.content(),
                plain.attributes(),
                plain.preconditions(),
                author,
                null);
    }

    public CommittedVersion put(BucketId bucket, String key, long size) {
        return commits.commit(commit(bucket, key, size));
    }

    public ObjectVersion get(BucketId bucket, String key) {
        return (ObjectVersion) find(bucket, key);
    }

    public ResolvedVersion find(BucketId bucket, String key) {
        return lookups.lookUp(bucket, new ObjectKey(key), null, ByteSelection.ALL);
    }

    public ObjectVersion get(BucketId bucket, String key, VersionId version) {
        return (ObjectVersion) lookups.lookUp(bucket, new ObjectKey(key), version, ByteSelection.ALL);
    }

    public DeletionSucceeded delete(BucketId bucket, String key) {
        return deletions.delete(bucket, new DeletionRequest(new ObjectKey(key), null, WritePreconditions.NONE));
    }

    /** Deletes an object, and lets the history expire so that its blobs are released. */
    public void deleteForGood(BucketId bucket, String key) {
        delete(bucket, key);
        expireHistory();
    }

    public DeletionSucceeded delete(BucketId bucket, String key, VersionId version) {
        return deletions.delete(bucket, new DeletionRequest(new ObjectKey(key), version, WritePreconditions.NONE));
    }

    public static ObjectCopyCommit copy(BucketId fromBucket, String from, BucketId toBucket, String to) {
        return copyBy(null, fromBucket, from, toBucket, to);
    }

    public static ObjectCopyCommit copyBy(
            @Nullable Author author, BucketId fromBucket, String from, BucketId toBucket, String to) {
        return new ObjectCopyCommit(
                fromBucket,
                new ObjectKey(from),
                null,
                WritePreconditions.NONE,
                toBucket,
                new ObjectKey(to),
                versionId(),
                null,
                null,
                WritePreconditions.NONE,
                author);
    }

    /**
     * Executes the first step in a transaction, which is committed when the second one has ended or waits for one of
     * its locks. Returns the result of the second step.
     */
    public <T> T overlap(Runnable first, Supplier<T> second) {
        return database.transaction(transaction -> {
                    first.run();
                    CompletableFuture<T> result = CompletableFuture.supplyAsync(second, Thread::startVirtualThread);
                    JdbcClient.StatementSpec blocks = transaction.sql("""
                            select exists (
                                select from pg_locks
                                where not granted and pg_backend_pid() = any (pg_blocking_pids(pid)))""");
                    await("the second step has ended or waits")
                            .until(() -> result.isDone()
                                    || blocks.query(Boolean.class).single());
                    return result;
                })
                .join();
    }

    /** Deletes all history that has expired. By default, buckets keep none. */
    public void expireHistory() {
        boolean more;
        do {
            more = expiry.deleteDiscardedRows();
            more |= expiry.expire();
        } while (more);
    }

    /** Returns the blobs with a reclaim task in the outbox after the history has expired, in order. */
    public List<BlobId> reclaims() {
        expireHistory();
        return outbox(1);
    }

    public List<BlobId> repairs() {
        return outbox(2);
    }

    private List<BlobId> outbox(int type) {
        return jdbc
                .sql("select subject from outbox where type = ? order by id")
                .param(type)
                .query(String.class)
                .list()
                .stream()
                .map(BlobId::parse)
                .toList();
    }

    @Override
    public void close() {
        pool.close();
    }

    /** Returns the replacement of one lost shard of a blob that {@link #put} has stored. */
    public static ShardReplacement repair(BlobId blob, int slot, int placementVersion, ShardPlacement shard) {
        BlobLayout shards = new BlobLayout(blob, 1, SCHEME, UNIT_BYTES, Map.of(slot, shard));
        return new ShardReplacement(shards, placementVersion, Set.of(slot), false);
    }
}
