package dev.anvil.metadata.bucket;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.blob.ShardAgeSettings;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Buckets in the regional database. Changes wait for running commits, and later commits see them. */
@RegionalComponent
public final class RegionalBucketRows implements RegionalBucketStore {
    private static final int PARTS_PER_TRANSACTION = 10_000;
    private static final int KEYS_PER_STATEMENT = 10_000;

    private final RegionalDatabase database;
    private final Duration reclaimDelay;
    private final Duration defaultRetention;

    public RegionalBucketRows(RegionalDatabase database, ShardAgeSettings settings, HistorySettings history) {
        this.database = database;
        this.reclaimDelay = settings.reclaimDelay();
        this.defaultRetention = history.retention();
    }

    @Override
    public void create(BucketId bucket, Versioning versioning) {
        database.update(
                "insert into bucket (bucket_id, versioning) values (?, ?) on conflict do nothing",
                bucket.value(),
                number(versioning));
    }

    @Override
    public boolean markDeletedIfEmpty(BucketId bucket) {
        boolean closed =
                database.value(Boolean.class, "select close_bucket(?, ?)", bucket.value(), skipDeletedKeys(bucket));
        if (closed) {
            abortUploads(bucket);
            database.stopReplication(bucket.value());
            database.deleteUnreplicatedVersions(bucket.value());
        }
        return closed;
    }

    /**
     * Returns a key up to which a branch has no object, close to its first object or its end. Uses several statements,
     * because a branch has a delete marker for each object that was deleted in it.
     */
    private String skipDeletedKeys(BucketId bucket) {
        String after = "";
        while (true) {
            List<String> next =
                    database.list((row, _) -> row.getString(1), """
                    select page.key from bucket b, lateral (
                        select kind, key from list_layers(b.bucket_id, null, '', '', ?, 1, ?) limit 1) as page
                    where b.bucket_id = ? and b.base_id is not null and page.kind = listed_continuation()""", after, KEYS_PER_STATEMENT, bucket.value());
            if (next.isEmpty()) {
                return after;
            }
            after = next.getFirst();
        }
    }

    /** Uses several transactions, because all uploads together could exceed the statement timeout. */
    private void abortUploads(BucketId bucket) {
        boolean aborted;
        do {
            aborted = database.value(
                    Boolean.class,
                    "select abort_uploads(?, ?::interval, ?)",
                    bucket.value(),
                    SqlValues.interval(reclaimDelay),
                    PARTS_PER_TRANSACTION);
        } while (aborted);
    }

    @Override
    public Duration historyRetention(BucketId bucket) {
        return database.statement(jdbc ->
                        jdbc.sql("""
                                select extract(epoch from history_retention)::bigint from bucket
                                where bucket_id = ? and history_retention is not null""").param(bucket.value()).query(Long.class).optional())
                .map(Duration::ofSeconds)
                .orElse(defaultRetention);
    }

    @Override
    public void undelete(BucketId bucket) {

        database.update("update bucket set closed = false where bucket_id = ?", bucket.value());
    }

    @Override
    public boolean setVersioning(BucketId bucket, Versioning versioning) {
        return database.value(
                Boolean.class, "select set_versioning(?, ?::smallint)", bucket.value(), number(versioning));
    }

    @Override
    public boolean receivesReplicas(BucketId bucket) {
        return database.value(Boolean.class, "select receives_replicas(?)", bucket.value());
    }

    @Override
    public void setNotifications(BucketId bucket, BucketName name, @Nullable String notifications) {
        database.update(
                "update bucket set name = ?, notifications = ? where bucket_id = ?",
                name.value(),
                notifications,
                bucket.value());
    }

    @Override
    public boolean isDeleted(BucketId bucket) {
        return database.statement(jdbc -> jdbc.sql("select closed from bucket where bucket_id = ?")
                        .param(bucket.value())
                        .query(Boolean.class)
                        .optional())
                .orElse(false);
    }

    /** Returns the number that the table contains. */
    static int number(Versioning versioning) {
        return switch (versioning) {
            case OFF -> 0;
            case ENABLED -> 1;
            case SUSPENDED -> 2;
        };
    }

    static Versioning versioning(int number) {
        return switch (number) {
            case 0 -> Versioning.OFF;
            case 1 -> Versioning.ENABLED;
            case 2 -> Versioning.SUSPENDED;
            default -> throw new IllegalArgumentException("invalid number of a versioning state: " + number);
        };
    }
}
