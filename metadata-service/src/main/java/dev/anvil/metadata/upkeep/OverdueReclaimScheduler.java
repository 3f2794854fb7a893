package dev.anvil.metadata.upkeep;

import dev.anvil.metadata.database.RegionalDatabase;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that every dead blob has a reclaim task. Tasks are in the global database, where one may be cancelled, or
 * lost in a failover. The blob's shards would then stay forever, because the sweep skips shards that the catalogue
 * knows. So each round scans a part of the catalogue and creates new tasks for blobs that have been dead for long. An
 * unnecessary task has no effect.
 *
 * <p>The first round starts at a random blob. Otherwise frequent restarts would keep it from reaching the newer blobs
 * of a large catalogue.
 */
final class OverdueReclaimScheduler {
    /** Longer than the usual absence of a drive, for which a reclaim waits. */
    private static final Duration OVERDUE = Duration.ofDays(7);

    private static final int BATCH_SIZE = 10_000;
    private static final UUID START = new UUID(0, 0);

    /** Returns the last blob that was checked, if more may follow. */
    private static final String SCHEDULE_RECLAIMS = """
            with looked as (
                select blob_id, state, dead_at from blob where blob_id > :after order by blob_id limit :limit
            ), late as (
                update blob set dead_at = clock_timestamp()
                where blob_id = any (array(select blob_id from looked where state = blob_dead()))
                    and state = blob_dead() and dead_at < clock_timestamp() - :overdue::interval
                    and not exists (select from kept_blob where kept_blob.blob_id = blob.blob_id)
                returning blob_id
            ), told as (
                insert into outbox (type, subject, due) select 1, blob_id::text, clock_timestamp() from late
            )
            select blob_id from looked order by blob_id offset :limit - 1""";

    private final RegionalDatabase database;
    private final RandomGenerator random;
    private @Nullable UUID after;

    OverdueReclaimScheduler(RegionalDatabase database, RandomGenerator random) {
        this.database = database;
        this.random = random;
    }

    void scheduleReclaims() {
        UUID start = after == null ? randomStart() : after;
        after = database.statement(jdbc -> jdbc.sql(SCHEDULE_RECLAIMS)
                        .param("after", start)
                        .param("limit", BATCH_SIZE)
                        .param("overdue", OVERDUE.toHours() + " hours")
                        .query(UUID.class)
                        .optional())
                .orElse(START);
    }

    /** The ids of blobs begin with their time of creation, so this is a random time between the first and the last. */
    private UUID randomStart() {
        Optional<UUID> oldest = findBlob("select blob_id from blob order by blob_id limit 1");
        Optional<UUID> newest = findBlob("select blob_id from blob order by blob_id desc limit 1");
        if (oldest.isEmpty() || newest.isEmpty()) {
            return START;
        }
        long first = oldest.get().getMostSignificantBits();
        long last = newest.get().getMostSignificantBits();
        return new UUID(random.nextLong(first, Math.max(first, last) + 1), 0);
    }

    private Optional<UUID> findBlob(String sql) {
        return database.statement(jdbc -> jdbc.sql(sql).query(UUID.class).optional());
    }
}
