package dev.anvil.metadata.census;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.BlobCount;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.v1.CensusGroup.Condition;
import dev.anvil.metadata.v1.CensusStep;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Keeps the counts of the ranges up to date, and requests the repairs that it finds. A range is counted in one
 * transaction under its row lock, so any number of callers can work at the same time, and a crash loses nothing.
 */
public final class CensusCounter {
    private final RegionalDatabase database;
    private final int rangeRows;
    private final Duration stepTime;
    private final RepairWindow window;

    private record DueRange(UUID after, Instant counted) {}

    private record LockedRange(BlobIdRange ids, @Nullable UUID topology, Instant now) {}

    /** @param stepTime after this time, a step begins no further range */
    CensusCounter(RegionalDatabase database, int rangeRows, Duration stepTime) {
        this.database = database;
        this.rangeRows = rangeRows;
        this.stepTime = stepTime;
        this.window = new RepairWindow(rangeRows);
    }

    /** A step that only records the lost drives, and returns those of all callers. */
    public CensusStep shareLosses(DriveTopology reported) {
        return CensusStep.newBuilder()
                .setIdle(true)
                .addAllLostDrives(
                        CensusProtoConverter.texts(store(reported).present().lost()))
                .build();
    }

    /** These drives count as absent again, which ends the repairs of their shards. */
    public void forgetLosses(Set<DriveId> awaited) {
        if (!awaited.isEmpty()) {
            UUID[] ids = awaited.stream().map(DriveId::value).toArray(UUID[]::new);
            database.update("""
                    update census set lost_drives = array(select unnest(lost_drives) except select unnest(?::uuid[]))
                    where lost_drives && ?::uuid[]""", ids, ids);
        }
    }

    private CensusTopologies store(DriveTopology reported) {
        CensusTopologies topologies = database.statement(jdbc -> CensusTopologies.load(jdbc, reported));
        topologies.store(database);
        return topologies;
    }

    public CensusStep advance(DriveTopology reported) {
        CensusTopologies topologies = store(reported);
        database.call("select split_census_ranges(?)", rangeRows);
        UUID settledBound = database.value(UUID.class, "select settled_blob_bound()");
        Iterator<DueRange> due = database.list(
                        (row, _) ->
                                new DueRange(row.getObject("after_id", UUID.class), SqlValues.instant(row, "counted")),
                        "select * from due_census_ranges(?, ?, ?, ?)",
                        topologies.id(),
                        topologies.equivalent(),
                        settledBound,
                        database.statement(window::needsRefill))
                .iterator();
        long start = System.nanoTime();
        boolean counted = false;
        while (due.hasNext() && (!counted || System.nanoTime() - start < stepTime.toNanos())) {
            DueRange range = due.next();
            counted |= database.transaction(jdbc -> count(jdbc, range, topologies, settledBound));
        }
        return finishStep(topologies, counted, due.hasNext());
    }

    /** Returns false if another caller has taken the range. */
    private boolean count(JdbcClient jdbc, DueRange due, CensusTopologies topologies, UUID settledBound) {
        LockedRange range = jdbc.sql("select after_id, last_id, topology, now() from begin_count(?, ?::timestamptz, ?)")
                .params(due.after(), due.counted().toString(), rangeRows)
                .query((row, _) ->
                        new LockedRange(ids(row), row.getObject("topology", UUID.class), SqlValues.instant(row, "now")))
                .optional()
                .orElse(null);
        if (range == null) {
            return false;
        }
        List<RepairWindow.Candidate> repairs = new ArrayList<>();
        BlobTally tally = new BlobTally(topologies.present(), repairs::add);
        // A larger range stays without a topology, and the next step splits it.
        boolean isWhole = tally.addRange(jdbc, range.ids(), 2 * rangeRows);
        RepairWindow.Occupancy occupancy = window.request(
                jdbc,
                range.ids(),
                repairs,
                topologies.id().equals(range.topology()) ? due.counted() : null,
                range.now());
        Map<Integer, BlobCount> groups = tally.groups();
        Map<DriveId, BlobCount> shards = tally.shardsByDrive();
        jdbc.sql("""
                        update census_range set
                            settled = :whole and last_id < :bound, row_count = case when last_id < :bound then :rows end,
                            topology = case when :whole then :topology end, counted = now(),
                            group_keys = :keys, group_blobs = :blobs, group_bytes = :bytes, degraded = :degraded,
                            drive_ids = :drives, drive_shards = :shards, drive_bytes = :shardBytes,
                            needed_drives = :needed, repairs = :repairs, window_places = :permits,
                            weakest_waiting = :weakest::integer
                        where after_id = :after""")
                .param("whole", isWhole)
                .param("bound", settledBound)
                .param("rows", tally.rows())
                .param("topology", topologies.id())
                .param("keys", groups.keySet().toArray(Integer[]::new))
                .param(
                        "blobs",
                        groups.values().stream().mapToLong(BlobCount::blobs).toArray())
                .param(
                        "bytes",
                        groups.values().stream().mapToLong(BlobCount::bytes).toArray())
                .param("drives", shards.keySet().stream().map(DriveId::value).toArray(UUID[]::new))
                .param(
                        "shards",
                        shards.values().stream().mapToLong(BlobCount::blobs).toArray())
                .param(
                        "shardBytes",
                        shards.values().stream().mapToLong(BlobCount::bytes).toArray())
                .param("degraded", tally.blobs(condition -> condition != Condition.COMPLETE) > 0)
                .param(
                        "needed",
                        tally.neededDrives().stream().map(DriveId::value).toArray(UUID[]::new))
                .param("repairs", tally.blobs(BlobTally::isUnderRepair))
                .param("permits", occupancy.permits())
                .param("weakest", occupancy.weakestWaiting())
                .param("after", due.after())
                .update();
        return true;
    }

    /** Records the progress of the repairs. */
    private CensusStep finishStep(CensusTopologies topologies, boolean counted, boolean ranOutOfTime) {
        return database.statement(jdbc -> jdbc.sql("""
                        with total as (
                            select sum(repairs) as repairs, bool_and(is_current(r, ?, ?)) as complete from census_range r
                        ), progress as (
                            update census set
                                most_repairs = repairs,
                                repair_started = case when repairs > 0 then coalesce(repair_started, now()) end
                            from total
                            where repairs > most_repairs or repairs = 0 and complete and repair_started is not null
                        )
                        select *, array(select distinct unnest(needed_drives) from census_range where degraded) as needed
                        from total""")
                .param(topologies.id())
                .param(topologies.equivalent())
                .query((row, _) -> CensusStep.newBuilder()
                        .setMore(ranOutOfTime || (counted && !row.getBoolean("complete")))
                        .setIdle(!counted && row.getLong("repairs") == 0)
                        .addAllLostDrives(
                                CensusProtoConverter.texts(topologies.present().lost()))
                        .addAllNeededDrives(
                                Stream.of((UUID[]) row.getArray("needed").getArray())
                                        .map(id -> new DriveId(id).toString())
                                        .toList())
                        .setComplete(row.getBoolean("complete"))
                        .build())
                .single());
    }

    static BlobIdRange ids(ResultSet row) throws SQLException {
        return new BlobIdRange(
                new BlobId(row.getObject("after_id", UUID.class)), new BlobId(row.getObject("last_id", UUID.class)));
    }
}
