package dev.anvil.postgres.backup;

import dev.anvil.backup.BackupPlace.StoredFile;
import dev.anvil.backup.Pack;
import dev.anvil.backup.PackReader;
import dev.anvil.model.ByteRange;
import dev.anvil.postgres.database.PostgresSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The working copy of the index of one place, in the regional catalogue. The caller holds the lock of the backups, and
 * uses this class from one thread. Extents that are to be copied wait in a temporary table, so that no memory follows
 * their number.
 */
final class PackIndex {
    private static final String WANTED = "wanted_extent";

    /** Above this share of the needed bytes, the emptiest packs are rewritten, down to the next share. */
    private static final double MAX_GARBAGE = 0.25;

    private static final double GARBAGE_AFTER_PRUNING = 0.2;

    /** @param version null if the pack has no file */
    record PackRow(UUID id, int bytes, @Nullable String version) {}

    /** @param layout null if the blob has left the drives */
    record Wanted(UUID blob, int number, int length, byte @Nullable [] layout) {}

    /** An extent in a pack of some place. */
    record Copy(String address, boolean damaged, PackReader.Wanted location) {}

    record Amount(long extents, long bytes) {}

    private final PostgresSession session;
    private final String address;
    private final int placeId;
    private final String here;

    /** The condition for an extent {@code e} that a kept backup needs, or the next one may. */
    private final String needed;

    PackIndex(PostgresSession session, String address) throws SQLException {
        this.session = session;
        this.address = address;
        this.placeId = register(session, address);
        this.here = "place_id = " + placeId;
        this.needed = """
                (e.until is null or exists (
                    select from backup b
                    where b.place = (select address from backup_place where %s) and is_needed_by(e, b.generation)))""".formatted(here);
        session.execute("""
                create temporary table if not exists wanted_extent (
                    blob_id uuid, number integer, length integer, primary key (blob_id, number));
                create temporary table if not exists unread_extent (like wanted_extent)""");
    }

    static int register(PostgresSession session, String address) throws SQLException {
        session.update("insert into backup_place (address) values (?) on conflict do nothing", address);
        return session.rows("select place_id from backup_place where address = ?", (row, _) -> row.getInt(1), address)
                .getFirst();
    }

    /** Lets the next backups use the extents of live blobs, whatever an earlier generation has recorded. */
    static void revive(PostgresSession session, int placeId) throws SQLException {
        session.update("""
                update packed_extent e set until = null
                where place_id = ? and until is not null
                    and exists (select from blob where blob_id = e.blob_id and state = blob_live())""", placeId);
    }

    int placeId() {
        return placeId;
    }

    boolean isOwnedByASuccessor() throws SQLException {
        return session.isTrue("p.succession > c.succession from backup_place p, catalogue c where " + here);
    }

    /**
     * Returns whether the drives may lack live content that this place has: the store was started from it, shards were
     * lost, or the catalogue was restored and has not been compared with the drives yet.
     */
    boolean mayHaveOnlyCopies() throws SQLException {
        return session.isTrue("""
                exists (
                    select from blob b
                    where state = blob_live()
                        and exists (select from packed_extent where blob_id = b.blob_id and %s)
                        and (btrim(placement, '\\x00') = '' or cardinality(damaged_shards) > 0
                            or (select halted_at is not null from catalogue) or exists (select from unverified_drives())
                            or exists (select from census_range where repairs > 0)))""".formatted(here));
    }

    /** Forgets all packs and backups, because the place no longer has them. */
    void clear() throws SQLException {
        session.execute("begin; delete from packed_extent where " + here + "; delete from pack where " + here);
        session.update("delete from backup where place = ? and generation is not null", address);
        session.execute("commit");
    }

    /** Forgets a place that has no backup left, without a look at its files. */
    void forgetIfUnused() throws SQLException {
        boolean hasBackups = session.isTrue(
                "exists (select from backup join backup_place on place = address where backup.generation is not null and "
                        + here + ")");
        if (!hasBackups && !mayHaveOnlyCopies()) {
            clear();
            unregisterIfEmpty();
        }
    }

    /** A place whose backups have appeared under another address has moved. */
    void forgetMovedPlaces() throws SQLException {
        for (String other : session.column("select address from backup_place where generation > 0 and not " + here)) {
            new PackIndex(session, other).forgetIfUnused();
        }
    }

    void unregisterIfEmpty() throws SQLException {
        session.execute("delete from backup_place where " + here + " and not exists (select from pack where " + here
                + ")" + " and not exists (select from backup where place = address and backup.generation is not null)");
    }

    /**
     * Starts the next generation, without the blobs that are dead by now. The caller takes its snapshot afterwards, in
     * which they are dead too (rule DEAD). A successor skips ahead, so that no index of its original is newer.
     */
    long beginGeneration(int keep) throws SQLException {
        long generation = session.number(
                "update backup_place set generation = greatest(generation, (select succession from catalogue)) + 1,"
                        + " keep = "
                        + (keep == Integer.MAX_VALUE ? "keep" : keep) + " where " + here + " returning generation");
        endExtents("not exists (select from blob where blob_id = e.blob_id and state = blob_live())");
        return generation;
    }

    /** For a place without backups, whose packs would otherwise stay for the next one. */
    void endAllExtents() throws SQLException {
        endExtents("true");
    }

    private void endExtents(String condition) throws SQLException {
        session.execute("update packed_extent e set until = (select generation from backup_place where " + here
                + ") where " + here + " and until is null and " + condition);
    }

    /** Returns the query for the extents of live blobs that a place lacks. */
    static String missingExtents(String placeCondition) {
        return """
                select blob_id, n, least(extent_bytes(), length - n::bigint * extent_bytes())
                from blob b, generate_series(0, extents_in(length) - 1) as n
                where state = blob_live()
                    and not exists (select from packed_extent where blob_id = b.blob_id and number = n and %s)""".formatted(placeCondition);
    }

    Amount wantMissing() throws SQLException {
        // Object lock can keep the packs of live blobs after their last backup was deleted.
        revive(session, placeId);
        return want(missingExtents(here));
    }

    /** Wants what the blobs in the snapshot of the other session lack. */
    void wantMissingOf(PostgresSession snapshot) throws SQLException {
        session.execute("truncate " + WANTED);
        long _ = snapshot.copy(missingExtents(here), session, WANTED);
    }

    /** Wants the needed extents of each pack that has a damaged one among them. */
    Amount wantDamagedPacks() throws SQLException {
        return wantPacks("select pack_id from packed_extent e where damaged and " + here + " and " + needed);
    }

    /** Wants the needed extents of the packs that waste too much space, or still have purged content. */
    Amount wantWastefulPacks() throws SQLException {
        return wantPacks(String.format(Locale.ROOT, """
                with packs as (
                    select pack_id, bytes, used, bytes - used as garbage, has_purged
                    from (
                        select pack_id, sum(length + (length + 65535) / 65536 * 16) filter (where needed) as used,
                            bool_or(not needed and blob_id in (select blob_id from packed_object where purged)) as has_purged
                        from (select *, %2$s as needed from packed_extent e where %1$s) as extents
                        group by pack_id) as sums
                    join pack using (pack_id)
                    where %1$s and used > 0
                ), ranked as (
                    select *, sum(used) over () as all_used, sum(garbage) over () as all_garbage,
                        sum(garbage) over (order by has_purged, garbage::float / bytes, pack_id) as garbage_if_kept
                    from packs)
                select pack_id from ranked
                where has_purged or all_garbage > %3$f * all_used and garbage_if_kept > %4$f * all_used""", here, needed, MAX_GARBAGE, GARBAGE_AFTER_PRUNING));
    }

    private Amount wantPacks(String packs) throws SQLException {
        Amount amount = want("select blob_id, number, length from packed_extent e where pack_id in (" + packs + ") and "
                + here + " and " + needed);
        if (amount.extents() > 0) {
            markAsOutdated();
        }
        return amount;
    }

    private Amount want(String query) throws SQLException {
        session.execute("truncate " + WANTED + "; insert into " + WANTED + " " + query + " order by 1, 2");
        return wanted();
    }

    Amount wanted() throws SQLException {
        return session.rows(
                        "select count(*), coalesce(sum(length), 0) from " + WANTED,
                        (row, _) -> new Amount(row.getLong(1), row.getLong(2)))
                .getFirst();
    }

    long wantedBlobs() throws SQLException {
        return session.number("select count(distinct blob_id) from " + WANTED);
    }

    /** Returns the next wanted extents in the order of their blobs, which is also that on the drives. */
    List<Wanted> nextWanted(UUID afterBlob, int afterNumber, int limit) throws SQLException {
        return session.rows(
                """
                select *, (
                    select pack_blob(b) from blob b where b.blob_id = w.blob_id and state <> blob_forgotten()) as layout
                from wanted_extent w where (blob_id, number) > (?, ?) order by blob_id, number limit ?""",
                (row, _) -> new Wanted(
                        row.getObject("blob_id", UUID.class),
                        row.getInt("number"),
                        row.getInt("length"),
                        row.getBytes("layout")),
                afterBlob,
                afterNumber,
                limit);
    }

    void noteUnread(List<Pack.Extent> extents) throws SQLException {
        if (!extents.isEmpty()) {
            session.update(
                    "insert into unread_extent select * from unnest(?::uuid[], ?::integer[], ?::integer[])",
                    blobs(extents),
                    numbers(extents, Pack.Extent::number),
                    numbers(extents, Pack.Extent::length));
        }
    }

    /** Wants only the extents that could not be read in the last pass. */
    Amount wantUnread() throws SQLException {
        Amount amount = want("select * from unread_extent");
        session.execute("truncate unread_extent");
        return amount;
    }

    /** Returns the best copy of each extent that some place has. */
    List<Copy> copiesOf(List<Pack.Extent> extents) throws SQLException {
        return session.rows("""
                select best.* from unnest(?::uuid[], ?::integer[]) as wanted (id, extent), lateral (
                    select blob_id, number, position, length, damaged, pack_id, key, version, address
                    from packed_extent join pack using (place_id, pack_id) join backup_place using (place_id)
                    where blob_id = id and number = extent and version is not null
                    order by damaged, address limit 1) as best""", (row, _) -> copy(row), blobs(extents), numbers(extents, Pack.Extent::number));
    }

    private static Copy copy(ResultSet row) throws SQLException {
        Pack.Extent extent = new Pack.Extent(
                row.getObject("blob_id", UUID.class),
                row.getInt("number"),
                row.getInt("position"),
                row.getInt("length"));
        Pack pack = new Pack(row.getObject("pack_id", UUID.class), row.getBytes("key"));
        return new Copy(
                row.getString("address"),
                row.getBoolean("damaged"),
                new PackReader.Wanted(pack, row.getString("version"), extent, ByteRange.whole(extent.length())));
    }

    /** The row comes before the file, so that a later run deletes what an interrupted one has left. */
    void beginPack(UUID pack, byte[] key) throws SQLException {
        session.update("insert into pack (place_id, pack_id, key) values (?, ?, ?)", placeId, pack, key);
    }

    /**
     * Records a durable pack. Extents that were in another one keep their generations.
     *
     * @param since the first generation that needs the new extents
     */
    void finishPack(UUID pack, StoredFile file, List<Pack.Extent> extents, long since) throws SQLException {
        session.update(
                """
                with finished as (update pack set bytes = ?, version = ? where pack_id = ? and %s)
                insert into packed_extent (place_id, pack_id, since, blob_id, number, position, length)
                select ?, ?, ?, * from unnest(?::uuid[], ?::integer[], ?::integer[], ?::integer[])
                on conflict (blob_id, number, place_id) do update
                set pack_id = excluded.pack_id, position = excluded.position, damaged = false""".formatted(here),
                file.bytes(),
                file.version(),
                pack,
                placeId,
                pack,
                since,
                blobs(extents),
                numbers(extents, Pack.Extent::number),
                numbers(extents, Pack.Extent::position),
                numbers(extents, Pack.Extent::length));
    }

    long lastGeneration() throws SQLException {
        return session.number("select generation from backup_place where " + here);
    }

    private static UUID[] blobs(List<Pack.Extent> extents) {
        return extents.stream().map(Pack.Extent::blob).toArray(UUID[]::new);
    }

    private static int[] numbers(List<Pack.Extent> extents, ToIntFunction<Pack.Extent> field) {
        return extents.stream().mapToInt(field).toArray();
    }

    /** The planner would otherwise take the tables for as small as they were before a first backup. */
    void analyze() throws SQLException {
        session.execute("analyze pack, packed_extent");
    }

    /** Returns the packs of a folder that meet a condition on {@code p}. Folders bound the size of the answers. */
    private List<PackRow> packs(int folder, String condition, Object... parameters) throws SQLException {
        String first = HexFormat.of().toHexDigits((byte) folder);
        return session.rows(
                "select pack_id, bytes, version from pack p where %s and pack_id between '%s' and '%s' and %s"
                        .formatted(here, first + "0".repeat(30), first + "f".repeat(30), condition),
                (row, _) -> packRow(row),
                parameters);
    }

    private static PackRow packRow(ResultSet row) throws SQLException {
        return new PackRow(row.getObject("pack_id", UUID.class), row.getInt("bytes"), row.getString("version"));
    }

    List<PackRow> packsIn(int folder) throws SQLException {
        return packs(folder, "true");
    }

    List<PackRow> missingPacksIn(int folder) throws SQLException {
        return packs(folder, "version is null and bytes > 0");
    }

    boolean hasPacks() throws SQLException {
        return session.isTrue("exists (select from pack where " + here + ")");
    }

    List<PackRow> unwrittenPacks() throws SQLException {
        return session.rows("select * from pack where bytes = 0 and " + here, (row, _) -> packRow(row));
    }

    List<PackRow> unneededPacksIn(int folder) throws SQLException {
        return packs(
                folder,
                "not exists (select from packed_extent e where pack_id = p.pack_id and " + here + " and " + needed
                        + ")");
    }

    /** Returns the packs of the newest generation whose lock ends before this time. */
    List<PackRow> packsToLockIn(int folder, Instant until) throws SQLException {
        return packs(folder, """
                version is not null and (locked_until >= ?::timestamptz) is not true
                    and exists (select from packed_extent where pack_id = p.pack_id and %s and until is null)""".formatted(here), until.toString());
    }

    void noteLock(UUID pack, Instant until) throws SQLException {
        session.update(
                "update pack set locked_until = ?::timestamptz where pack_id = ? and " + here, until.toString(), pack);
    }

    /** @param version null if the file is missing */
    void noteFile(UUID pack, @Nullable String version) throws SQLException {
        session.update("update pack set version = ? where pack_id = ? and " + here, version, pack);
    }

    void forgetPack(UUID pack) throws SQLException {
        session.update(
                "with extents as (delete from packed_extent where pack_id = ? and " + here + ")"
                        + " delete from pack where pack_id = ? and " + here,
                pack,
                pack);
    }

    /** Also forgets the names of objects whose last extent has left all places. */
    void forgetObjectsWithoutExtents() throws SQLException {
        session.execute(
                "delete from packed_object o where not exists (select from packed_extent where blob_id = o.blob_id)");
    }

    void markAsOutdated() throws SQLException {
        session.execute("update backup_place set index_outdated = true where " + here);
    }

    boolean isOutdated() throws SQLException {
        return session.isTrue("index_outdated from backup_place where " + here);
    }

    void noteWritten() throws SQLException {
        session.execute("update backup_place set index_outdated = false where " + here);
    }

    long packCount() throws SQLException {
        return session.number("select count(*) from pack where version is not null and " + here);
    }

    /** Returns the packs that have waited longest for a check, of those that were last checked before this time. */
    List<PackRow> packsToCheck(String before, int limit) throws SQLException {
        return session.rows(
                "select * from pack where " + here
                        + " and version is not null and checked < ?::timestamptz order by checked limit ?",
                (row, _) -> packRow(row),
                before,
                limit);
    }

    /** Lets the packs with damaged extents be checked first, because the damage may have been a passing error. */
    long prioritizeDamagedPacks() throws SQLException {
        return session.number("""
                with due as (
                    update pack set checked = '-infinity'
                    where %1$s and version is not null and pack_id in (select pack_id from packed_extent e where damaged and %1$s and %2$s)
                    returning 1)
                select count(*) from due""".formatted(here, needed));
    }

    String now() throws SQLException {
        return session.text("select clock_timestamp()");
    }

    List<Copy> extentsOf(UUID pack) throws SQLException {
        return session.rows("""
                select * from packed_extent join pack using (place_id, pack_id) join backup_place using (place_id)
                where pack_id = ? and\s""" + here, (row, _) -> copy(row), pack);
    }

    /** @param damaged the positions of the extents that could not be verified */
    void noteCheck(UUID pack, int[] damaged) throws SQLException {
        session.update("""
                with checked as (update pack set checked = clock_timestamp() where pack_id = ? and %1$s)
                update packed_extent set damaged = not damaged
                where pack_id = ? and %1$s and damaged <> (position = any (?))""".formatted(here), pack, pack, damaged);
    }

    void markAsDamaged(UUID pack) throws SQLException {
        session.update("update packed_extent set damaged = true where pack_id = ? and not damaged and " + here, pack);
    }

    /** Returns the number of packs in which a needed extent is damaged or missing. */
    long damagedPacks() throws SQLException {
        return session.number(
                "select count(distinct pack_id) from packed_extent e where damaged and " + here + " and " + needed);
    }

    /** Records for each backup how many of its blobs are damaged now. */
    void countDamage() throws SQLException {
        session.update("""
                update backup b set damaged_blobs = (
                    select count(distinct blob_id) from packed_extent e where damaged and %s and is_needed_by(e, b.generation))
                where place = ? and generation is not null""".formatted(here), address);
    }
}
