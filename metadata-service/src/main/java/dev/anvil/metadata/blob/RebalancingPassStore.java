package dev.anvil.metadata.blob;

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

    /** Makes way for a new pass. The running tasks end with their next report. */
    public void abandonIfOlderThan(Duration age) {
        database.update("""
                update rebalance_range set finished = true from rebalancing
                where not finished and not paused
                    and started < clock_timestamp() - ?::interval""", SqlValues.interval(age));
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
        long remaining = progress.getFinished() ? 0 : progress.getRemainingBytes();
        return database.statement(jdbc -> jdbc.sql("""
                        with reported as (
                            update rebalance_range set
                                moved_bytes = moved_bytes + :moved,
                                remaining_bytes = coalesce(:remaining::bigint, remaining_bytes),
                                bytes_per_second = :speed, failed_blobs = :failed, waiting = :waiting,
                                finished = :finished, reported = clock_timestamp()
                            from rebalancing
                            where pass = :pass and number = :number and not finished
                            returning after_id, last_id, finished, paused)
                        select *, (select count(*) from rebalance_range) as ranges from reported where not finished""")
                .param("pass", progress.getPass())
                .param("number", progress.getRange())
                .param("moved", progress.getMovedBytes())
                .param("remaining", progress.getFinished() || progress.hasRemainingBytes() ? remaining : null)
                .param("speed", progress.getBytesPerSecond())
                .param("failed", progress.getFailedBlobs())
                .param("waiting", progress.getWaiting())
                .param("finished", progress.getFinished())
                .query((row, _) -> ReportRangeResponse.newBuilder()
                        .setOpen(true)
                        .setAfter(MessageColumns.id(row, "after_id"))
                        .setLast(MessageColumns.id(row, "last_id"))
                        .setRanges(row.getInt("ranges"))
                        .setPaused(row.getBoolean("paused"))
                        .build())
                .optional()
                .orElseGet(ReportRangeResponse::getDefaultInstance));
    }

    public void setPaused(boolean paused) {
        database.update("update rebalancing set paused = ?", paused);
    }

    /** Returns the running pass, or else the last one. Unexamined ranges are assumed to be like the others. */
    public StartRebalancingResponse current() {
        return database.statement(jdbc -> jdbc.sql("""
                        select pass, paused, started, sums.*,
                            (select min(backup) from kept_blob) is not null as keeps_old_shards
                        from rebalancing, (
                            select coalesce(array_agg(number order by number) filter (where not finished), '{}')
                                    as open,
                                sum(moved_bytes)::bigint as moved,
                                sum(failed_blobs)::bigint as failed,
                                (sum(remaining_bytes) + count(*) filter (where remaining_bytes is null)
                                    * avg(remaining_bytes + moved_bytes))::bigint as remaining,
                                (sum(bytes_per_second) filter (where running))::bigint as speed,
                                bool_and(waiting) filter (where running) as waiting
                            from rebalance_range,
                                lateral (select not finished and reported > now() - ?::interval as running) as r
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
