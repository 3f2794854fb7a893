package dev.anvil.postgres.backup;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.DatabaseDump;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.runtime.database.SchemaMigrations;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What the regional catalogue records about its backups. {@code R__backups.sql} keeps their shards. */
final class BackupRows implements AutoCloseable {
    private static final Duration WRITERS_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private static final String WRITERS_OF_BLOBS = """
            select virtualtransaction from pg_locks
            where relation = 'blob'::regclass and mode = 'RowExclusiveLock'
                and database = (select oid from pg_database where datname = current_database())""";

    /** Why shards may have been deleted although a backup refers to them. */
    enum Loss {
        PURGE("objects were purged"),
        SPACE("the drives needed the space of deleted or moved shards"),
        RESTORE("the catalogue was restored, and does not know what was deleted before");

        private final String text;

        Loss(String text) {
            this.text = text;
        }
    }

    /**
     * @param purgedBlobs how many of its blobs were purged at most
     * @param lostDrives the drives of the backup that are missing, or of which shards were damaged or repaired
     * @param generation zero for a backup of the catalogue alone
     * @param lackingBlobs the blobs of a backup with objects that its place lacks
     * @param lockedUntil null without object lock
     */
    record Row(
            BackupName name,
            String place,
            boolean finished,
            boolean tested,
            boolean hasObjects,
            List<Loss> losses,
            long purgedBlobs,
            long purgedBytes,
            int lostDrives,
            int spareShards,
            long generation,
            long lackingBlobs,
            @Nullable Instant lockedUntil) {
        boolean hasContents() {
            return generation > 0;
        }

        boolean isComplete() {
            return finished && losses.isEmpty() && lackingBlobs == 0 && lostDrives <= spareShards;
        }

        List<String> remarks() {
            List<String> remarks =
                    new ArrayList<>(losses.stream().map(this::describe).toList());
            if (lostDrives > 0) {
                remarks.add("shards on " + HumanReadableText.count(lostDrives, "drive") + " were lost or replaced");
            }
            if (lackingBlobs > 0) {
                remarks.add("it lacks the content of " + HumanReadableText.count(lackingBlobs, "object"));
            }
            if (lockedUntil != null && lockedUntil.isAfter(Instant.now())) {
                remarks.add("locked until " + HumanReadableText.localTime(lockedUntil));
            }
            if (finished && !tested) {
                remarks.add("no test by a restore is recorded");
            }
            return remarks;
        }

        private String describe(Loss loss) {
            return loss == Loss.PURGE && purgedBlobs > 0
                    ? "purges have erased up to " + HumanReadableText.count(purgedBlobs, "object") + " with "
                            + new HumanReadableBytes(purgedBytes)
                    : loss.text;
        }
    }

    private final PostgresSession session;

    private BackupRows(PostgresSession session) {
        this.session = session;
    }

    static BackupRows open(DatabaseUrls databases) throws SQLException {
        return new BackupRows(PostgresSession.open(databases.regional()));
    }

    /** One process at a time creates or deletes backups. The lock ends with the session. */
    boolean tryLock() throws SQLException {
        if (session.isTrue("to_regproc('blobs_in_backup') is null")) {
            throw new CommandFailure(
                    "the database has no catalogue of this version of Anvil: start this version first");
        }
        return session.isTrue("pg_try_advisory_lock(hashtext('anvil_backup'))");
    }

    /** For commands, which may be given a database that no instance of this version has checked. */
    void lock(SchemaMigrations schema) throws SQLException {
        if (!tryLock()) {
            throw new CommandFailure("another backup of this catalogue is running: try again when it has ended");
        }
        DatabaseDump.requireOwnBaseline(schema, session);
    }

    UUID catalogue() throws SQLException {
        return UUID.fromString(session.text("select catalogue_id from catalogue"));
    }

    boolean areDeletionsHalted() throws SQLException {
        return session.isTrue("halted_at is not null from catalogue");
    }

    boolean isDrill() throws SQLException {
        return session.isTrue("is_drill()");
    }

    /** The new succession is higher than that of every store which is known to have written to a place. */
    void takeOver() throws SQLException {
        session.execute("""
                update catalogue set drill = false, succession = greatest(
                    extract(epoch from clock_timestamp()) * 1000, succession + 1, (select max(succession) + 1 from backup_place))""");
    }

    /** Returns the places from which the census is still fetching blobs. */
    List<String> placesInUse() throws SQLException {
        return session.column(
                "select address from backup_place where exists (select from census_range where degraded)");
    }

    PackIndex indexOf(String place) throws SQLException {
        return new PackIndex(session, place);
    }

    List<Row> newestFirst() throws SQLException {
        return session.rows(
                """
                select name, place, finished is not null as finished, tested, has_objects, losses, spare_shards,
                    purged_blobs, purged_bytes, generation, uncopied_blobs + damaged_blobs as lacking, locked_until,
                    (select count(*) from unnest(drives) as id where id = any (missing_drives || repaired_drives)) as lost
                from backup order by number desc""",
                (row, _) -> new Row(
                        new BackupName(row.getString("name")),
                        row.getString("place"),
                        row.getBoolean("finished"),
                        row.getBoolean("tested"),
                        row.getBoolean("has_objects"),
                        Arrays.stream((String[]) row.getArray("losses").getArray())
                                .map(Loss::valueOf)
                                .toList(),
                        row.getLong("purged_blobs"),
                        row.getLong("purged_bytes"),
                        row.getInt("lost"),
                        row.getInt("spare_shards"),
                        row.getLong("generation"),
                        row.getLong("lacking"),
                        Optional.ofNullable(row.getTimestamp("locked_until"))
                                .map(Timestamp::toInstant)
                                .orElse(null)));
    }

    /**
     * Every blob that is live in a later snapshot is kept. Transactions that are running may have decided against that
     * already, so this waits for their end, as {@code CREATE INDEX CONCURRENTLY} does, without blocking any.
     */
    void begin(BackupName name, String place, long generation) throws SQLException, InterruptedException {
        session.update(
                "insert into backup (name, place, generation) values (?, ?, nullif(?, 0))",
                name.value(),
                place,
                generation);
        long started = System.nanoTime();
        Set<String> writers = new HashSet<>(session.column(WRITERS_OF_BLOBS));
        while (!writers.isEmpty()) {
            if (System.nanoTime() - started > WRITERS_TIMEOUT.toNanos()) {
                throw new CommandFailure("a transaction that has changed the table blob does not end: see pg_locks");
            }
            Thread.sleep(POLL_INTERVAL);
            writers.retainAll(session.column(WRITERS_OF_BLOBS));
        }
    }

    /**
     * Records which blobs the snapshot of the other session refers to, and which drives unless it copies the blobs.
     */
    void describe(BackupName name, PostgresSession snapshot) throws SQLException {
        session.update(
                "update backup set newest_blob = ?::uuid, has_objects = ? where name = ?",
                snapshot.text("""
                        select coalesce((select blob_id from blob where refs > 0 order by blob_id desc limit 1),
                            '00000000-0000-0000-0000-000000000000')"""),
                snapshot.isTrue("exists (select from object_version where not delete_marker)"),
                name.value());
        if (session.isTrue("generation is not null from backup where name = '" + name + "'")) {
            return;
        }
        Object[] values = snapshot.rows("""
                select coalesce(array_agg(drive), '{}')::text, coalesce(min(spare), 0)
                from (
                    select drive, min(cardinality(drives) - data) as spare
                    from blob, lateral (
                        -- The planner inlines slots_of. A call of drives_in for each blob would be many times slower.
                        select array_remove(array_agg(drive_id), '00000000-0000-0000-0000-000000000000') as drives
                        from slots_of(blob_id, placement)) as slots, unnest(drives) as drive
                    where refs > 0 group by drive
                ) as used""", (row, _) -> new Object[] {row.getString(1), row.getInt(2), name.value()})
                .getFirst();
        session.update("update backup set drives = ?::uuid[], spare_shards = ? where name = ?", values);
        String damagedDrives = snapshot.text("""
                select coalesce(array_agg(distinct drive_id), '{}') from blob, slots_of(blob_id, placement)
                where refs > 0 and damaged_shards is not null and shard_id = any (damaged_shards)""");
        session.update(
                "update backup set repaired_drives = repaired_drives || ?::uuid[] where name = ?",
                damagedDrives,
                name.value());
    }

    /** Returns whether this very catalogue has received the file, whatever address has led to it. */
    boolean storesFileOf(BackupName name) throws SQLException {
        return session.isTrue("exists (select from upload where key like '%" + name.file() + "')");
    }

    /** @param lockedUntil empty without object lock */
    void noteContents(BackupName name, long uncopiedBlobs, Optional<Instant> lockedUntil) throws SQLException {
        session.update(
                "update backup set uncopied_blobs = ?, locked_until = nullif(?, '')::timestamptz where name = ?",
                uncopiedBlobs,
                lockedUntil.map(Instant::toString).orElse(""),
                name.value());
    }

    /** The drives no longer keep anything for a backup that has copied its blobs. */
    void finish(BackupName name, boolean tested) throws SQLException {
        session.update("""
                with released as (
                    update backup set newest_blob = '00000000-0000-0000-0000-000000000000', losses = '{}', repaired_drives = '{}',
                        finished = clock_timestamp(), tested = ?
                    where name = ? and generation is not null)
                update backup set finished = clock_timestamp(), tested = ? where name = ? and generation is null""", tested, name.value(), tested, name.value());
        session.execute("update backup_status set failed = null, failure = null");
    }

    void noteWarnings(List<String> warnings) throws SQLException {
        session.update("update backup_status set warning = nullif(left(?, 1000), '')", String.join(" ", warnings));
    }

    /** In a restored catalogue, fails unless the index has every blob that the backup is said to contain. */
    void requireIndexCovers(BackupName name) throws SQLException {
        long missing = session.number(
                "select count(distinct blob_id) from (" + PackIndex.missingExtents("true") + ") as missing");
        if (missing > session.number("select uncopied_blobs from backup where name = '" + name + "'")) {
            throw new CommandFailure("the index lacks " + HumanReadableText.count(missing, "object") + " of the backup "
                    + name + ": use another backup");
        }
    }

    void noteFailure(String message) throws SQLException {
        session.update("update backup_status set failed = clock_timestamp(), failure = left(?, 500)", message);
    }

    /** The shards that only this backup has kept are then reclaimed. */
    void forget(BackupName name) throws SQLException {
        session.update("delete from backup where name = ?", name.value());
    }

    /** @param every zero if there is no schedule */
    void noteSchedule(Duration every) throws SQLException {
        session.update("""
                update backup_status
                set every = nullif(?::interval, '0'),
                    scheduled = case when every is null then now() else least(scheduled, now()) end
                where every is distinct from nullif(?::interval, '0') or scheduled > now()""", every.toString(), every.toString());
    }

    /**
     * A backup from the future, after the clock was corrected, does not count. Nor does one of the original count for
     * its successor, whose first backup locks the original out.
     */
    Optional<Duration> ageOfNewest(String place, boolean needsContents) throws SQLException {
        return session.rows("""
                select extract(epoch from now() - started)::bigint from backup
                where place = ? and finished is not null and started <= now()
                    and (generation > (select succession from catalogue) or not ?)
                order by number desc limit 1""", (row, _) -> Duration.ofSeconds(row.getLong(1)), place, needsContents).stream()
                .findFirst();
    }

    /**
     * Returns whether no backup is complete, and a new one would be: a restore is confirmed, no repair runs, and no
     * blob is unreadable, which gives its group a negative key. Clients can make backups incomplete, so this holds only
     * once in an interval. They could otherwise displace all older backups.
     */
    boolean needsRetake() throws SQLException {
        return !areDeletionsHalted() && session.isTrue("""
                are_all_backups_incomplete() and (retaken between now() - every and now()) is not true
                    and not exists (select from census_range where repairs > 0 or 0 > any (group_keys))
                from backup_status""");
    }

    void noteRetake() throws SQLException {
        session.execute("update backup_status set retaken = now()");
    }

    /** The halt does not depend on the epochs of the drives, which reveal only a backup that is old enough. */
    void markRestored(BackupName name, boolean hasContents) throws SQLException {
        session.execute("update catalogue set halted_at = clock_timestamp(), seen_epoch = greatest(seen_epoch, epoch)");
        session.update(
                "update backup set finished = started, tested = true, generation = case when ? then generation end where name = ?",
                hasContents,
                name.value());
        describe(name, session);
        session.execute("update backup_status set retaken = null, failed = null, failure = null, warning = null");
        session.execute("""
                update backup set losses = losses || 'RESTORE'::text where generation is null and 'RESTORE' <> all (losses)""");
    }

    @Override
    public void close() throws SQLException {
        session.close();
    }
}
