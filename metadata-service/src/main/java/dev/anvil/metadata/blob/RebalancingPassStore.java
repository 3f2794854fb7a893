package dev.anvil.metadata.blob;

import static dev.anvil.runtime.failure.RequestArguments.read;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.metadata.v1.StartRebalancingResponse;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.UuidBytes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/** The current pass of the rebalancing with the progress of its ranges, and whether an operator has paused it. */
@RegionalComponent
public final class RebalancingPassStore {
    /** A worker reports every few seconds, but not while it copies a blob, which can take minutes. */
    private static final Duration MAX_REPORT_AGE = Duration.ofMinutes(10);

    private final RegionalDatabase database;

    public RebalancingPassStore(RegionalDatabase database) {
        this.database = database;
    }

    /** Starts a pass if the last one is finished, and it was for other drives or is older than {@code repeat}. */
    public void startIfDue(long drivesHash, Duration repeat, long rangeBlobs) {
        if (rangeBlobs < 1) {
            throw ServiceFailure.invalid("a range needs at least one blob, not " + rangeBlobs);
        }
        database.list(
                (_, _) -> "",
                "select start_rebalancing(?, ?::interval, ?)",
                drivesHash,
                SqlValues.interval(repeat),
                rangeBlobs);
    }

    /** Scans all ranges again for drains and exposed blobs, unless such a scan is running or ended within the pause. */
    public void repeatUrgentScan(Duration pause) {
        database.call("select repeat_urgent_scan(?::interval)", SqlValues.interval(pause));
    }

    /** Records the progress. The response is not open if the range is finished or belongs to an earlier pass. */
    public ReportRangeResponse report(ReportRangeRequest progress) {
        if (LongStream.of(
                        progress.getPass(),
                        progress.getRange(),
                        progress.getMovedBytes(),
                        progress.getRemainingBytes(),
                        progress.getBytesPerSecond(),
                        progress.getFailedBlobs())
                .anyMatch(number -> number < 0)) {
            throw ServiceFailure.invalid("the progress of a range cannot have negative numbers");
        }
        if (progress.hasScan()) {
            recordScan(progress, progress.getScan());
        }
        long remaining = progress.getFinished() ? 0 : progress.getRemainingBytes();
        return database.statement(jdbc -> jdbc.sql("""
                        with old as (
                            select * from rebalance_range, rebalancing where pass = :pass and number = :number
                        ), reported as (
                            update rebalance_range r set
                                moved_bytes = r.moved_bytes + :moved, remaining_bytes = :remaining::bigint,
                                bytes_per_second = :speed, failed_blobs = :failed, finished = r.finished or :finished,
                                reported = clock_timestamp()
                            from old where r.number = old.number and :remaining::bigint is not null)
                        select *, has_urgent_moves() as waiting, (select count(*) from rebalance_range) as ranges
                        from old where scan_after is not null or not (finished or :finished)""")
                .param("pass", progress.getPass())
                .param("number", progress.getRange())
                .param("moved", progress.getMovedBytes())
                .param("remaining", progress.getFinished() || progress.hasRemainingBytes() ? remaining : null)
                .param("speed", progress.getBytesPerSecond())
                .param("failed", progress.getFailedBlobs())
                .param("finished", progress.getFinished())
                .query((row, _) -> ReportRangeResponse.newBuilder()
                        .setOpen(true)
                        .setAfter(MessageColumns.id(row, "after_id"))
                        .setLast(MessageColumns.id(row, "last_id"))
                        .setScanAfter(
                                row.getObject("scan_after") == null
                                        ? ByteString.EMPTY
                                        : MessageColumns.id(row, "scan_after"))
                        .setWaiting(row.getBoolean("waiting"))
                        .setRanges(row.getInt("ranges"))
                        .setPaused(row.getBoolean("paused"))
                        .build())
                .optional()
                .orElseGet(ReportRangeResponse::getDefaultInstance));
    }

    private void recordScan(ReportRangeRequest range, ReportRangeRequest.UrgentScan scan) {
        database.statement(jdbc -> jdbc.sql("""
                        update rebalance_range set
                            scan_after = :after::uuid, scan_ended = clock_timestamp(),
                            delayed_drives = :drives, drain_obstacle = :obstacle
                        from rebalancing where pass = :pass and number = :number and scan_after is not null""")
                .param("pass", range.getPass())
                .param("number", range.getRange())
                .param("after", scan.getAfter().isEmpty() ? null : read(scan.getAfter(), UuidBytes::toUuid))
                .param("drives", scan.getDelayedDrivesList().toArray(String[]::new))
                .param("obstacle", scan.getObstacle())
                .update());
    }

    public void setPaused(boolean paused) {
        database.update("update rebalancing set paused = ?", paused);
    }

    /** Returns the running pass, or else the last one. Unexamined ranges are assumed to be like the others. */
    public StartRebalancingResponse current() {
        return database.statement(jdbc -> jdbc.sql("""
                        select pass, paused, started, sums.*, has_urgent_moves() and not is_scanning as waiting,
                            array(select distinct unnest(delayed_drives) from rebalance_range) as delayed_drives,
                            (select min(backup) from kept_blob) is not null as keeps_old_shards
                        from rebalancing, (
                            select coalesce(array_agg(number order by scan_after is not null, number)
                                    filter (where is_open), '{}') as open,
                                sum(moved_bytes)::bigint as moved,
                                sum(failed_blobs)::bigint as failed,
                                (sum(remaining_bytes) + count(*) filter (where remaining_bytes is null)
                                    * avg(remaining_bytes + moved_bytes))::bigint as remaining,
                                (sum(bytes_per_second) filter (where running))::bigint as speed,
                                count(scan_after) > 0 as is_scanning,
                                coalesce(max(drain_obstacle), '') as drain_obstacle
                            from rebalance_range,
                                lateral (select not finished or scan_after is not null as is_open) as o,
                                lateral (select is_open and reported > now() - ?::interval as running) as r
                        ) as sums""")
                .param(SqlValues.interval(MAX_REPORT_AGE))
                .query((row, _) -> pass(row))
                .single());
    }

    private static StartRebalancingResponse pass(ResultSet row) throws SQLException {
        List<Integer> open = List.of((Integer[]) row.getArray("open").getArray());
        long remaining = row.getLong("remaining");
        RebalancingState state;
        if (row.getBoolean("paused")) {
            state = RebalancingState.REBALANCING_STATE_PAUSED;
        } else if (open.isEmpty()) {
            state = RebalancingState.REBALANCING_STATE_IDLE;
        } else if (row.getBoolean("waiting")) {
            state = RebalancingState.REBALANCING_STATE_WAITING;
        } else {
            state = remaining > 0
                    ? RebalancingState.REBALANCING_STATE_MOVING
                    : RebalancingState.REBALANCING_STATE_CHECKING;
        }
        RebalancingStatus.Builder status = RebalancingStatus.newBuilder()
                .setState(state)
                .setMovedBytes(row.getLong("moved"))
                .setRemainingBytes(remaining)
                .setFailedBlobs(row.getLong("failed"))
                .setStartedMillis(MessageColumns.millis(row, "started"))
                .addAllDelayedDrives(
                        List.of((String[]) row.getArray("delayed_drives").getArray()))
                .setDrainObstacle(row.getString("drain_obstacle"))
                .setKeepsOldShards(row.getBoolean("keeps_old_shards"));
        long speed = row.getLong("speed");
        if (state == RebalancingState.REBALANCING_STATE_MOVING && speed > 0) {
            status.setRemainingSeconds(Math.ceilDiv(remaining, speed));
        }
        return StartRebalancingResponse.newBuilder()
                .setPass(row.getLong("pass"))
                .addAllOpenRanges(open)
                .setStatus(status)
                .build();
    }
}
