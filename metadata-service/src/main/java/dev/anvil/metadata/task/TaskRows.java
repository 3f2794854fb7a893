package dev.anvil.metadata.task;

import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.TaskCount;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.v1.LeaseRef;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskPriority;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.status.TaskMessages;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The table of tasks. All its timestamps are those of the database, because the clocks of workers and replicas differ.
 */
final class TaskRows {
    private static final String COLUMNS =
            "task_id, type, region, subject, state, attempts, last_error, due, created, fence";

    /**
     * A constraint guarantees that running tasks have a lease time. If the query used the state instead, PostgreSQL
     * could choose the index of leasable tasks and scan it, if its statistics say that the table is empty.
     */
    private static final String RUNNING = "lease_until is not null";

    private static final String BY_LEASE = " where task_id = :task and fence = :fence and " + RUNNING;

    /** The same for many tasks. It is not a join, because PostgreSQL might execute that with a scan of the table. */
    private static final String BY_LEASES =
            " where task_id = any (:tasks) and fence = (:fences::bigint[])[array_position(:tasks, task_id)] and "
                    + RUNNING;

    private static final Short[] HIGHEST_FIRST =
            Arrays.stream(TaskPriority.values()).map(TaskPriority::number).toArray(Short[]::new);
    private static final Short[] LOWEST_FIRST =
            List.of(HIGHEST_FIRST).reversed().toArray(Short[]::new);

    /** The table has the states of the contract without this prefix. */
    private static final String STATE_PREFIX = "TASK_STATE_";

    private final JdbcClient jdbc;

    TaskRows(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Leases the oldest tasks of the highest available priority, or of the lowest if {@code lowestFirst} is set. A task
     * whose worker disappeared during the last attempt becomes a dead letter here.
     */
    List<Task> lease(
            RegionName region, WorkerId worker, int limit, Duration term, int maxAttempts, boolean lowestFirst) {
        return lease("", lowestFirst ? LOWEST_FIRST : HIGHEST_FIRST, region, worker, limit, term, maxAttempts);
    }

    /** Leases the oldest tasks of one type, skipping others of the same priority. */
    List<Task> lease(TaskType type, RegionName region, WorkerId worker, int limit, Duration term, int maxAttempts) {
        Short[] priority = {type.priority().number()};
        return lease(" and type = " + type.number(), priority, region, worker, limit, term, maxAttempts);
    }

    private List<Task> lease(
            String typeCondition,
            Short[] priorities,
            RegionName region,
            WorkerId worker,
            int limit,
            Duration term,
            int maxAttempts) {
        return jdbc
                .sql("""
                        with leasable as (
                            select one.task_id
                            from unnest(:priorities::smallint[]) as level (priority)
                            cross join lateral (
                                select task_id from task
                                where region = :region and task.priority = level.priority and state <> 'DEAD_LETTER'
                                    and coalesce(lease_until, due) <= now()%s
                                order by coalesce(lease_until, due), task_id
                                limit :limit
                                for update skip locked) one
                            limit :limit)
                        update task set
                            state = case when attempts < :most then 'RUNNING' else 'DEAD_LETTER' end,
                            lease_until = case when attempts < :most then now() + :term * interval '1 millisecond' end,
                            last_error = case when attempts < :most then last_error
                                else 'the last of ' || attempts || ' attempts did not come back: ' || worker end,
                            attempts = least(attempts + 1, :most),
                            fence = fence + 1,
                            worker = :worker
                        -- Not a join: that may be made by walking through the table.
                        where task_id = any (array(select task_id from leasable))
                        returning\s""".formatted(typeCondition) + COLUMNS)
                .param("priorities", priorities)
                .param("region", region.value())
                .param("limit", limit)
                .param("most", maxAttempts)
                .param("term", term.toMillis())
                .param("worker", worker.value())
                .query(TaskRows::task)
                .list()
                .stream()
                .filter(task -> task.getState() == TaskState.TASK_STATE_RUNNING)
                .sorted(Comparator.comparing(
                                (Task task) -> TaskMessages.typeOf(task).priority())
                        .thenComparingLong(Task::getDueMillis)
                        .thenComparingLong(Task::getTaskId))
                .toList();
    }

    /** Returns the ids of the tasks whose leases are still valid. */
    List<Long> extend(List<LeaseRef> leases, Duration term) {
        return onLeases(
                        "update task set lease_until = now() + :term * interval '1 millisecond'"
                                + BY_LEASES
                                + " returning task_id",
                        leases)
                .param("term", term.toMillis())
                .query(Long.class)
                .list();
    }

    /** Returns the ids of the tasks whose leases were still valid. */
    List<Long> delete(List<LeaseRef> leases) {
        return onLeases("delete from task" + BY_LEASES + " returning task_id", leases)
                .query(Long.class)
                .list();
    }

    /** Locks the row. Returns empty if the lease was lost. */
    OptionalInt attemptsOf(LeaseRef lease) {
        return onLease("select attempts from task" + BY_LEASE + " for update", lease)
                .query(Integer.class)
                .optional()
                .map(OptionalInt::of)
                .orElseGet(OptionalInt::empty);
    }

    void release(LeaseRef lease, TaskState state, int attempts, Duration wait, String error) {
        onLease("""
                        update task set state = :state, lease_until = null, attempts = :attempts, last_error = :error,
                            due = now() + :wait * interval '1 millisecond'
                        """ + BY_LEASE, lease)
                .param("state", storedName(state))
                .param("attempts", attempts)
                .param("error", error)
                .param("wait", wait.toMillis())
                .update();
    }

    List<Task> list(@Nullable TaskState state, @Nullable TaskType type, long after, int limit) {
        return jdbc.sql("select " + COLUMNS + " from task where task_id > :after"
                        + (state == null ? "" : " and state = '" + storedName(state) + "'")
                        + (type == null ? "" : " and type = " + type.number())
                        + " order by task_id limit :limit")
                .param("after", after)
                .param("limit", limit)
                .query(TaskRows::task)
                .list();
    }

    Optional<Task> find(long id) {
        return jdbc.sql("select " + COLUMNS + " from task where task_id = ?")
                .param(id)
                .query(TaskRows::task)
                .optional();
    }

    Optional<Task> deleteIdle(long id) {
        return jdbc.sql("delete from task where task_id = ? and state <> 'RUNNING' returning " + COLUMNS)
                .param(id)
                .query(TaskRows::task)
                .optional();
    }

    Optional<Task> retryNow(long id) {
        return jdbc.sql("""
                        update task set state = 'PENDING', attempts = 0, due = now()
                        where task_id = ? and state <> 'RUNNING'
                        returning\s""" + COLUMNS).param(id).query(TaskRows::task).optional();
    }

    /** Returns the counts, each with the time at which its oldest task was due. */
    Map<TaskCount, Instant> count() {
        Map<TaskCount, Instant> counts = new LinkedHashMap<>();
        jdbc.sql("select type, state, count(*) as tasks, min(due) as oldest from task group by type, state")
                .query(row -> {
                    TaskCount count = TaskCount.newBuilder()
                            .setTypeValue(TaskType.ofNumber(row.getInt("type")).number())
                            .setState(state(row))
                            .setCount(row.getLong("tasks"))
                            .build();
                    counts.put(count, SqlValues.instant(row, "oldest"));
                });
        return counts;
    }

    /**
     * Skips existing tasks, because a relay may pass on an entry twice. A blob has only one repair task, because
     * the census requests it again until the blob is repaired. Such a request brings a waiting task forward, and
     * restarts a dead letter.
     */
    void insert(RegionName region, List<OutboxEntry> entries) {
        jdbc.sql("""
                        with entry as materialized (
                            select entry.*, case when type = {REPAIR_BLOB} then (
                                select task_id from task
                                where task.type = {REPAIR_BLOB} and region = ?
                                    and task.subject = entry.subject limit 1) end as known
                            from unnest(?::smallint[], ?::smallint[], ?::text[], ?::bigint[], ?::timestamptz[])
                                as entry (type, priority, subject, outbox_id, due)
                        ), repeated as (
                            update task set
                                attempts = case when state = 'DEAD_LETTER' then 0 else attempts end,
                                state = 'PENDING',
                                due = least(due, (select min(due) from entry where known = task_id))
                            where task_id = any (array(
                                select idle.task_id from entry, lateral (
                                    select task_id from task
                                    where task_id = known and lease_until is null
                                        and (state = 'DEAD_LETTER' or task.due > entry.due)
                                    for update skip locked) as idle
                                where known is not null))
                        )
                        insert into task (type, priority, region, subject, outbox_id, due, created)
                        select distinct on (type, subject, case when type <> {REPAIR_BLOB} then outbox_id end)
                            type, priority, ?, subject, outbox_id, due, now()
                        from entry where known is null
                        order by type, subject, case when type <> {REPAIR_BLOB} then outbox_id end, due
                        on conflict do nothing""".replace("{REPAIR_BLOB}", String.valueOf(TaskType.REPAIR_BLOB.number())))
                .params(
                        region.value(),
                        entries.stream().map(OutboxEntry::type).toArray(Short[]::new),
                        entries.stream()
                                .map(entry -> TaskType.ofNumber(entry.type())
                                        .priority()
                                        .number())
                                .toArray(Short[]::new),
                        entries.stream().map(OutboxEntry::subject).toArray(String[]::new),
                        entries.stream().map(OutboxEntry::id).toArray(Long[]::new),
                        entries.stream().map(OutboxEntry::due).toArray(Timestamp[]::new),
                        region.value())
                .update();
    }

    /** Adds a requested task, or restarts it if it is a dead letter. Returns false if it is pending or running. */
    boolean request(RegionName region, TaskType type, String subject) {
        return jdbc.sql("""
                        insert into task (type, priority, region, subject, due, created)
                        values (?, ?, ?, ?, now(), now())
                        on conflict (region, type, subject) where type in (%s, %s) and outbox_id is null
                        do update set state = 'PENDING', attempts = 0, due = now() where task.state = 'DEAD_LETTER'""".formatted(TaskType.SWEEP_DRIVE.number(), TaskType.REBALANCE.number()))
                        .params(type.number(), type.priority().number(), region.value(), subject)
                        .update()
                == 1;
    }

    private JdbcClient.StatementSpec onLease(String sql, LeaseRef lease) {
        return jdbc.sql(sql).param("task", lease.getTaskId()).param("fence", lease.getFence());
    }

    private JdbcClient.StatementSpec onLeases(String sql, List<LeaseRef> leases) {
        return jdbc.sql(sql)
                .param("tasks", leases.stream().map(LeaseRef::getTaskId).toArray(Long[]::new))
                .param("fences", leases.stream().map(LeaseRef::getFence).toArray(Long[]::new));
    }

    private static Task task(ResultSet row, int index) throws SQLException {
        return Task.newBuilder()
                .setTaskId(row.getLong("task_id"))
                .setTypeValue(TaskType.ofNumber(row.getInt("type")).number())
                .setRegion(row.getString("region"))
                .setSubject(row.getString("subject"))
                .setState(state(row))
                .setAttempts(row.getInt("attempts"))
                .setLastError(MessageColumns.text(row, "last_error"))
                .setDueMillis(MessageColumns.millis(row, "due"))
                .setCreatedMillis(MessageColumns.millis(row, "created"))
                .setFence(row.getLong("fence"))
                .build();
    }

    private static TaskState state(ResultSet row) throws SQLException {
        return TaskState.valueOf(STATE_PREFIX + row.getString("state"));
    }

    static String storedName(TaskState state) {
        if (state == TaskState.TASK_STATE_UNSPECIFIED || state == TaskState.UNRECOGNIZED) {
            throw ServiceFailure.invalid("a task state that this version of Anvil does not support");
        }
        return state.name().substring(STATE_PREFIX.length());
    }
}
