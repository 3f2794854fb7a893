package dev.anvil.metadata.replication;

import static dev.anvil.metadata.database.SqlValues.interval;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.ReplicationProgress;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.v1.UnreplicatedVersion;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.message.UuidBytes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The versions of the region that are still to be copied to other stores. */
@RegionalComponent
public final class VersionReplicationQueue {
    public static final int MAX_LEASES = 100;
    public static final int MAX_COUNT = 100_000;
    public static final Duration MAX_WAIT = Duration.ofSeconds(20);
    public static final Duration MAX_LEASE = Duration.ofHours(1);

    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
    /** If no bucket is replicated, the wait should cost nearly nothing. */
    private static final Duration PAUSE_WITHOUT_REPLICATION = Duration.ofSeconds(5);

    /** The longest time for which the other store is not tried after failures. */
    private static final Duration MAX_TARGET_PAUSE = Duration.ofSeconds(10);

    private static final Duration MAX_VERSION_PAUSE = Duration.ofHours(1);
    private static final int MAX_EXPONENT = 12;
    private static final int ATTEMPTS_IN_ORDER = 5;
    private static final int MAX_ERROR_CHARACTERS = 1_000;

    private final RegionalDatabase database;

    public VersionReplicationQueue(RegionalDatabase database) {
        this.database = database;
    }

    /**
     * Returns false if the bucket has no versioning.
     *
     * @param restores whether existing versions return to the other store if they were deleted there for good
     */
    boolean startReplication(BucketId bucket, long replication, boolean restores) {
        return database.value(
                Boolean.class, "select start_replication(?, ?, ?)", bucket.value(), restores, replication);
    }

    /** See {@link RegionalDatabase#setReplications}. */
    boolean setReplications(BucketId bucket, String replications) {
        return database.setReplications(bucket.value(), replications);
    }

    /** Deletes the queues of the replications that were stopped. */
    void deleteQueue(BucketId bucket) {
        database.deleteUnreplicatedVersions(bucket.value());
    }

    /** @param busyEndpoints the stores that are left out */
    public List<UnreplicatedVersion> lease(int limit, Duration lease, List<String> busyEndpoints, LongPoll poll)
            throws InterruptedException {
        return poll.poll(
                () -> lease(limit, lease, busyEndpoints),
                pause -> isAnyBucketReplicated() ? LongPoll.shorter(pause, MAX_PAUSE) : PAUSE_WITHOUT_REPLICATION);
    }

    private List<UnreplicatedVersion> lease(int limit, Duration lease, List<String> busyEndpoints) {
        return database.list(
                (row, _) -> version(row, row.getLong("replication_id"), row.getString("endpoint")),
                "select * from lease_versions(?, ?::interval, ?::text[])",
                limit,
                interval(lease),
                busyEndpoints.toArray(String[]::new));
    }

    private boolean isAnyBucketReplicated() {
        return database.value(Boolean.class, "select exists (select from replicated_bucket)");
    }

    public void extend(List<UnreplicatedVersion> versions, Duration lease) {
        for (UnreplicatedVersion version : versions) {
            update("due = now() + ?::interval", version, interval(lease));
        }
    }

    /** The version was copied or no longer exists. Returns the next one of its key, leased, if there is one. */
    public Optional<UnreplicatedVersion> complete(UnreplicatedVersion version, Duration lease) {
        return database.statement(jdbc -> jdbc.sql("select * from complete_replication(?, ?, ?, ?::interval, ?)")
                .params(
                        bucketOf(version),
                        keyOf(version),
                        version.getPosition(),
                        interval(lease),
                        version.getReplicationId())
                .query((row, _) -> version(row, version.getReplicationId(), version.getEndpoint()))
                .optional());
    }

    /**
     * The version could not be copied. It is tried again after a pause that doubles with each attempt. After several
     * attempts, later versions of the key no longer wait for it.
     */
    public void fail(UnreplicatedVersion version, String error) {
        Duration pause = LongPoll.shorter(
                Duration.ofSeconds(1L << Math.clamp(version.getAttempts(), 0, MAX_EXPONENT)), MAX_VERSION_PAUSE);

        database.call(
                "select fail_replication(?, ?, ?, ?::interval, ?, ?, ?)",
                bucketOf(version),
                keyOf(version),
                version.getPosition(),
                interval(pause),
                storable(error),
                version.getAttempts() >= ATTEMPTS_IN_ORDER,
                version.getReplicationId());
    }

    /** The other store cannot be used, so no version of this replication is tried for a while. */
    public void pause(UnreplicatedVersion version, String error) {

        database.call(
                "select pause_replication(?, ?, ?::interval, ?)",
                bucketOf(version),
                storable(error),
                interval(MAX_TARGET_PAUSE),
                version.getReplicationId());
        update("due = now(), attempts = attempts - 1", version);
    }

    private void update(String assignments, UnreplicatedVersion version, Object... values) {
        List<Object> parameters = new ArrayList<>(List.of(values));
        parameters.addAll(
                List.of(bucketOf(version), version.getReplicationId(), keyOf(version), version.getPosition()));
        int _ = database.statement(jdbc -> jdbc.sql("update unreplicated_version set " + assignments
                        + " where bucket_id = ? and replication_id = ? and key = ? and position = ?")
                .params(parameters)
                .update());
    }

    /** Returns the age of the oldest version of all buckets. */
    Duration longestDelay() {
        return database.statement(jdbc -> jdbc.sql("""
                        select coalesce(extract(epoch from now() - min(oldest.added)), 0)
                        from replicated_bucket r cross join lateral (
                            select added from unreplicated_version v
                            where v.bucket_id = r.bucket_id and v.replication_id = r.replication_id
                            order by added limit 1) as oldest""")
                .query((row, _) -> Duration.ofMillis((long) (row.getDouble(1) * 1000)))
                .single());
    }

    Optional<ReplicationProgress> progress(BucketId bucket, long replication) {
        return database.statement(jdbc -> progress(jdbc, bucket, replication));
    }

    private static Optional<ReplicationProgress> progress(JdbcClient jdbc, BucketId bucket, long replication) {
        return jdbc.sql("""
                        with queue as not materialized (
                            select * from unreplicated_version where bucket_id = :bucket and replication_id = :id)
                        select scanned_key is not null as scanning, last_error,
                            (select count(*) from (select from queue limit :limit) as counted) as pending,
                            (select added from queue order by added limit 1) as oldest,
                            (select count(*) from (
                                select from queue v where v.last_error is not null limit :limit) as counted) as failed,
                            (select v.last_error from queue v where v.last_error is not null limit 1) as version_error
                        from replicated_bucket where bucket_id = :bucket and replication_id = :id""")
                .param("id", replication)
                .param("bucket", bucket.value())
                .param("limit", MAX_COUNT)
                .query((row, _) -> {
                    String error = Objects.requireNonNullElse(
                            row.getString("last_error"), MessageColumns.text(row, "version_error"));
                    return ReplicationProgress.newBuilder()
                            .setPending(row.getLong("pending"))
                            .setOldestMillis(MessageColumns.millis(row, "oldest"))
                            .setScanning(row.getBoolean("scanning"))
                            .setFailed(row.getLong("failed"))
                            .setError(error)
                            .build();
                })
                .optional();
    }

    private static UnreplicatedVersion version(ResultSet row, long replication, String endpoint) throws SQLException {
        return UnreplicatedVersion.newBuilder()
                .setBucketId(MessageColumns.id(row, "bucket_id"))
                .setKey(row.getString("key"))
                .setPosition(row.getLong("position"))
                .setVersionId(MessageColumns.versionId(row, "version_id"))
                .setExisting(row.getBoolean("existing"))
                .setSettingsOnly(row.getBoolean("settings_only"))
                .setRestores(row.getBoolean("restores"))
                .setAttempts(row.getInt("attempts"))
                .setReplicationStartedMillis(MessageColumns.millis(row, "replication_started"))
                .setReplicationId(replication)
                .setEndpoint(endpoint)
                .build();
    }

    private static UUID bucketOf(UnreplicatedVersion version) {
        return read(version.getBucketId(), UuidBytes::toUuid);
    }

    private static String keyOf(UnreplicatedVersion version) {
        return read(version.getKey(), ObjectKey::new).value();
    }

    private static String storable(String error) {
        String text = error.replace('\0', ' ');
        return text.length() <= MAX_ERROR_CHARACTERS ? text : text.substring(0, MAX_ERROR_CHARACTERS);
    }
}
