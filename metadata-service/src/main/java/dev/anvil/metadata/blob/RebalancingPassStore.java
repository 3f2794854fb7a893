package dev.anvil.metadata.blob;

import dev.anvil.catalogue.rebalancing.RangeProgress;
import dev.anvil.catalogue.rebalancing.UnfinishedBlobRange;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.BlobId;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** The current pass of the rebalancing with the progress of its ranges, and whether an operator has paused it. */
@RegionalComponent
public final class RebalancingPassStore {
    /** A worker reports every few seconds, but not while it copies a blob, which can take minutes. */
    private static final Duration MAX_REPORT_AGE = Duration.ofMinutes(10);

    /** What the rebalancing does at the moment. */
    public enum State {
        IDLE,
        CHECKING,
        MOVING,
        WAITING,
        PAUSED
    }

    /**
     * The running pass, or else the last one.
     *
     * @param remainingBytes assumes that ranges that were not examined yet are like the others
     * @param keepsOldShards whether moved or deleted shards stay on their drives, because backups refer to them
     */
    public record Pass(
            long number,
            List<Integer> openRanges,
            State state,
            long movedBytes,
            long remainingBytes,
            long bytesPerSecond,
            long failedBlobs,
            Optional<Instant> started,
            boolean keepsOldShards) {
        public Optional<Duration> remainingTime() {
            return state == State.MOVING && bytesPerSecond > 0
                    ? Optional.of(Duration.ofSeconds(Math.ceilDiv(remainingBytes, bytesPerSecond)))
                    : Optional.empty();
        }
    }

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

    /** Records the progress. Returns empty if the range is finished or belongs to an earlier pass. */
    public Optional<UnfinishedBlobRange> report(RebalanceRangeId range, RangeProgress progress) {
        OptionalLong remaining = progress.finished() ? OptionalLong.of(0) : progress.remainingBytes();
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
                .param("pass", range.pass())
                .param("number", range.number())
                .param("moved", progress.movedBytes())
                .param("remaining", remaining.isPresent() ? remaining.getAsLong() : null)
                .param("speed", progress.bytesPerSecond())
                .param("failed", progress.failedBlobs())
                .param("waiting", progress.waiting())
                .param("finished", progress.finished())
                .query((row, _) -> new UnfinishedBlobRange(
                        new BlobId(row.getObject("after_id", UUID.class)),
                        new BlobId(row.getObject("last_id", UUID.class)),
                        row.getInt("ranges"),
                        row.getBoolean("paused")))
                .optional());
    }

    public void setPaused(boolean paused) {
        database.update("update rebalancing set paused = ?", paused);
    }

    public Pass current() {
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

    private static Pass pass(ResultSet row) throws SQLException {
        List<Integer> open = List.of((Integer[]) row.getArray("open").getArray());
        long remaining = row.getLong("remaining");
        State state;
        if (row.getBoolean("paused")) {
            state = State.PAUSED;
        } else if (open.isEmpty()) {
            state = State.IDLE;
        } else if (row.getBoolean("waiting")) {
            state = State.WAITING;
        } else {
            state = remaining > 0 ? State.MOVING : State.CHECKING;
        }
        return new Pass(
                row.getLong("pass"),
                open,
                state,
                row.getLong("moved"),
                remaining,
                row.getLong("speed"),
                row.getLong("failed"),
                Optional.ofNullable(row.getObject("started", OffsetDateTime.class))
                        .map(OffsetDateTime::toInstant),
                row.getBoolean("keeps_old_shards"));
    }
}
