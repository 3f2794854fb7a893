package dev.anvil.metadata.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.ServedDatabase;
import dev.anvil.metadata.v1.LeaseRef;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskType;
import io.github.resilience4j.core.IntervalFunction;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The cost of a task does not depend on the length of the queue or on outdated statistics of PostgreSQL. The worst case
 * is a queue that was analysed while it was empty, whose plans are cached, and which then fills. The cost is measured
 * in rows and index entries, which do not depend on the load of the machine.
 */
class TaskCostIT {
    private static final int WAITING = 50_000;
    private static final int USES_UNTIL_A_PLAN_IS_KEPT = 8;
    private static final int SOME = 5;
    private static final int MANY = 64;
    private static final long MOST_READ_FOR_ONE = 20;
    /** Index entries of tasks that the other tests have just leased. They are skipped once. */
    private static final long LEFT_BEHIND = 500;

    private static final RegionName REGION = new RegionName("cost-1");
    private static final WorkerId WORKER = new WorkerId("worker");
    private static final LeaseTerm TERM = new LeaseTerm(Duration.ofMinutes(5));

    private static final ServedDatabase DATABASE = new ServedDatabase(Schema.GLOBAL, 2);
    private static final JdbcClient JDBC = JdbcClient.create(DATABASE.dataSource());
    private static final TransactionTemplate TRANSACTIONS =
            new TransactionTemplate(new JdbcTransactionManager(DATABASE.dataSource()));
    private static final TaskRows ROWS = new TaskRows(JDBC);
    private static final TaskQueue QUEUE = new TaskQueue(
            ROWS, TRANSACTIONS, IntervalFunction.of(Duration.ofSeconds(1)), 3, new WakeupSignal(), Optional.empty());

    private static int subjects;

    @BeforeAll
    static void cachePlansOfAnEmptyQueue() {
        JDBC.sql("alter table task set (autovacuum_enabled = off)").update();
        JDBC.sql("analyze task").update();
        for (int use = 0; use < USES_UNTIL_A_PLAN_IS_KEPT; use++) {
            useEveryStatement();
        }
        JDBC.sql("truncate task").update();
        JDBC.sql("analyze task").update();
        for (int use = 0; use < USES_UNTIL_A_PLAN_IS_KEPT; use++) {
            ROWS.lease(REGION, WORKER, SOME, TERM.length(), 3, false);
            ROWS.lease(TaskType.RECLAIM_BLOB, REGION, WORKER, SOME, TERM.length(), 3);
            useEveryUpdate(LeaseRef.newBuilder().setTaskId(1).setFence(1).build());
        }
        JDBC.sql("""
            insert into task (type, priority, region, subject, due, created)
            select ?, 1, ?, 'waits ' || i, now() - interval '1 hour', now() from generate_series(1, ?) as i\
            """)
                .params(TaskType.RECLAIM_BLOB.number(), REGION.value(), WAITING)
                .update();
        JDBC.sql("""
            insert into task (type, priority, region, subject, due, created)
            select ?, 2, ?, 'can wait ' || i, now() - interval '2 hours', now() from generate_series(1, ?) as i\
            """).params(TaskType.EXPIRE.number(), REGION.value(), WAITING).update();
    }

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @Test
    void leaseReadsOnlyTheLeasedTasks() {
        assertThat(read(() -> ROWS.lease(REGION, WORKER, SOME, TERM.length(), 3, false)))
                .isBetween((long) SOME, LEFT_BEHIND + SOME * MOST_READ_FOR_ONE);
    }

    @Test
    void updateReadsOnlyItsTask() {
        List<LeaseRef> leases = leases(SOME);
        assertThat(read(() -> QUEUE.extend(List.of(leases.get(0)), TERM))).isBetween(1L, MOST_READ_FOR_ONE);
        assertThat(read(() -> QUEUE.complete(List.of(leases.get(0))))).isBetween(1L, MOST_READ_FOR_ONE);
        assertThat(read(() -> QUEUE.postpone(leases.get(1), "later", Optional.empty())))
                .isBetween(1L, MOST_READ_FOR_ONE);
        assertThat(read(() -> QUEUE.fail(leases.get(2), "broken", Optional.empty())))
                .isBetween(1L, MOST_READ_FOR_ONE);
        assertThat(read(() -> QUEUE.complete(List.of(leases.get(0)))))
                .as("completion of a lost lease")
                .isLessThan(MOST_READ_FOR_ONE);
    }

    @Test
    void batchLeaseReadsOnlyTheLeasedTasks() {
        assertThat(read(() -> ROWS.lease(TaskType.RECLAIM_BLOB, REGION, WORKER, MANY, TERM.length(), 3)))
                .isBetween((long) MANY, LEFT_BEHIND + MANY * MOST_READ_FOR_ONE);
    }

    @Test
    void batchUpdateReadsOnlyItsTasks() {
        List<LeaseRef> leases = leases(MANY);
        assertThat(read(() -> assertThat(QUEUE.extend(leases, TERM)).hasSize(MANY)))
                .isBetween((long) MANY, MANY * MOST_READ_FOR_ONE);
        assertThat(read(() -> assertThat(QUEUE.complete(leases)).hasSize(MANY)))
                .isBetween((long) MANY, MANY * MOST_READ_FOR_ONE);
    }

    @Test
    void insertReadsNoTasks() {
        assertThat(read(() -> insert(SOME))).isLessThan(SOME * MOST_READ_FOR_ONE);
    }

    @Test
    void insertOfARepairReadsNoOtherTasks() {
        assertThat(read(() -> ROWS.insert(REGION, List.of(repair("one"), repair("two")))))
                .isLessThan(2 * MOST_READ_FOR_ONE);
    }

    @Test
    void blobHasOnlyOneRepairTask() {
        RegionName region = new RegionName("repairs-1");
        ROWS.insert(region, List.of(repair("damaged"), repair("damaged"), repair("other")));
        ROWS.insert(region, List.of(repair("damaged")));
        assertThat(ROWS.lease(region, WORKER, SOME, TERM.length(), 3, false))
                .extracting(Task::getSubject)
                .containsExactlyInAnyOrder("damaged", "other");

        ROWS.insert(region, List.of(repair("damaged")));
        assertThat(ROWS.lease(region, WORKER, SOME, TERM.length(), 3, false))
                .as("the repair is running")
                .isEmpty();
    }

    @Test
    void repeatedRepairRestartsItsPostponedOrDeadTask() {
        RegionName region = new RegionName("repairs-2");
        ROWS.insert(region, List.of(repair("damaged")));
        Task task = ROWS.lease(region, WORKER, SOME, TERM.length(), 3, false).getFirst();
        for (TaskState state : List.of(TaskState.TASK_STATE_PENDING, TaskState.TASK_STATE_DEAD_LETTER)) {
            int attempts = state == TaskState.TASK_STATE_PENDING ? 0 : 3;
            ROWS.release(
                    LeaseRef.newBuilder()
                            .setTaskId(task.getTaskId())
                            .setFence(task.getFence())
                            .build(),
                    state,
                    attempts,
                    Duration.ofDays(1),
                    "no drive");

            ROWS.insert(region, List.of(repair("damaged")));

            List<Task> leased = ROWS.lease(region, WORKER, SOME, TERM.length(), 3, false);
            assertThat(leased).extracting(Task::getTaskId).containsExactly(task.getTaskId());
            task = leased.getFirst();
        }
    }

    private static OutboxEntry repair(String blob) {
        return new OutboxEntry(
                ++subjects,
                TaskType.REPAIR_BLOB.number(),
                blob,
                Timestamp.from(Instant.now().minusSeconds(60)));
    }

    private static void useEveryStatement() {
        insert(SOME);
        leases(SOME).forEach(TaskCostIT::useEveryUpdate);
    }

    private static void useEveryUpdate(LeaseRef lease) {
        QUEUE.postpone(lease, "later", Optional.of(Duration.ZERO));
        QUEUE.fail(lease, "broken", Optional.of(Duration.ZERO));
        QUEUE.extend(List.of(lease), TERM);
        QUEUE.complete(List.of(lease));
    }

    private static List<LeaseRef> leases(int count) {
        return ROWS.lease(REGION, WORKER, count, TERM.length(), 3, false).stream()
                .map(task -> LeaseRef.newBuilder()
                        .setTaskId(task.getTaskId())
                        .setFence(task.getFence())
                        .build())
                .toList();
    }

    private static void insert(int count) {
        Timestamp due = Timestamp.from(Instant.now().minusSeconds(60));
        ROWS.insert(
                REGION,
                IntStream.range(0, count)
                        .mapToObj(_ ->
                                new OutboxEntry(++subjects, TaskType.RECLAIM_BLOB.number(), "subject " + subjects, due))
                        .toList());
    }

    /** Reads PostgreSQL's statistics of the current transaction, so that no other work is counted. */
    private static long read(Runnable work) {
        return TRANSACTIONS.execute(_ -> {
            long before = readByThisTransaction();
            work.run();
            return readByThisTransaction() - before;
        });
    }

    private static long readByThisTransaction() {
        return JDBC.sql("""
            select sum(pg_stat_get_xact_tuples_returned(oid)) from pg_class
            where oid = 'task'::regclass
                or oid in (select indexrelid from pg_index where indrelid = 'task'::regclass)\
            """).query(Long.class).single();
    }
}
