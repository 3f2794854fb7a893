package dev.anvil.metadata.task;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.anvil.admin.v1.Task;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.LeaseRef;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskType;
import dev.anvil.status.TaskMessages;
import io.github.resilience4j.core.IntervalFunction;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Each test uses its own region. */
class TaskPriorityIT {
    private static final int WAITING = Integer.getInteger("anvil.tasks.waiting", 100_000);
    private static final short OF_A_NEWER_SERVICE = 99;
    private static final LeaseTerm TERM = new LeaseTerm(Duration.ofMinutes(5));
    private static final WorkerId WORKER = new WorkerId("worker");
    private static final AtomicLong OUTBOX_IDS = new AtomicLong();

    private static HikariDataSource pool;
    private static JdbcClient jdbc;
    private static TaskRows rows;
    private static TaskQueue queue;

    @BeforeAll
    static void open() {
        HikariConfig config = new HikariConfig();
        config.setDataSource(TestPostgres.migrated(Schema.GLOBAL).dataSource());
        // One connection, because it reports the rows that it has read.
        config.setMaximumPoolSize(1);
        pool = new HikariDataSource(config);
        jdbc = JdbcClient.create(pool);
        rows = new TaskRows(jdbc);
        queue = new TaskQueue(
                rows,
                new TransactionTemplate(new JdbcTransactionManager(pool)),
                IntervalFunction.of(Duration.ofSeconds(1)),
                3,
                new WakeupSignal(),
                Optional.empty());
    }

    @AfterAll
    static void close() {
        pool.close();
    }

    @Test
    void leasesUrgentTasksFirst() {
        RegionName region = new RegionName("order-1");
        insert(
                region,
                TaskType.EXPIRE.number(),
                TaskType.RECLAIM_BLOB.number(),
                OF_A_NEWER_SERVICE,
                TaskType.REPAIR_BLOB.number());
        assertThat(rows.lease(region, WORKER, 2, TERM.length(), 3, false))
                .extracting(TaskMessages::typeOf)
                .containsExactly(TaskType.REPAIR_BLOB, TaskType.RECLAIM_BLOB);
        assertThat(rows.lease(region, WORKER, 1, TERM.length(), 3, true))
                .extracting(TaskMessages::typeOf)
                .containsExactly(TaskType.EXPIRE);
        assertThat(rows.lease(region, WORKER, 9, TERM.length(), 3, false))
                .extracting(TaskMessages::typeOf)
                .containsExactly(TaskType.UNKNOWN);
    }

    /** All waiting tasks are due and older. */
    @Test
    void waitingTasksDoNotDelayUrgentOnes() throws InterruptedException {
        RegionName region = new RegionName("crowd-1");
        jdbc.sql("""
                        insert into task (type, priority, region, subject, due, created)
                        select 4, 2, ?, i::text, now() - interval '1 hour', now() from generate_series(1, ?) as i""").params(region.value(), WAITING).update();
        int rounds = 20;
        long before = rowsRead();
        for (int round = 0; round < rounds; round++) {
            insert(region, TaskType.REPAIR_BLOB.number());

            Task first = lease(region, 1).getFirst();
            if (TaskMessages.typeOf(first) != TaskType.REPAIR_BLOB) {
                // Now and then a task of the lowest priority is leased first. The next one is urgent again.
                first = lease(region, 1).getFirst();
            }

            assertThat(TaskMessages.typeOf(first)).isEqualTo(TaskType.REPAIR_BLOB);
            assertThat(queue.complete(List.of(LeaseRef.newBuilder()
                            .setTaskId(first.getTaskId())
                            .setFence(first.getFence())
                            .build())))
                    .hasSize(1);
        }
        assertThat(rowsRead() - before).as("rows read in all rounds").isBetween((long) rounds, 100L * rounds);
    }

    private static long rowsRead() {
        jdbc.sql("select pg_stat_force_next_flush()").query((_, _) -> 0).single();
        return jdbc.sql("select seq_tup_read + idx_tup_fetch from pg_stat_user_tables where relname = 'task'")
                .query(Long.class)
                .single();
    }

    @Test
    void lowPriorityTasksDoNotStarve() throws InterruptedException {
        RegionName region = new RegionName("patience-1");
        insert(region, TaskType.EXPIRE.number());
        boolean leased = false;
        for (int look = 0; look < 16 && !leased; look++) {
            insert(region, TaskType.REPAIR_BLOB.number(), TaskType.REPAIR_BLOB.number());
            leased = lease(region, 1).stream().anyMatch(task -> TaskMessages.typeOf(task) == TaskType.EXPIRE);
        }
        assertThat(leased).isTrue();
    }

    private static List<Task> lease(RegionName region, int limit) throws InterruptedException {
        return queue.lease(region, WORKER, limit, TERM, Duration.ZERO, () -> true);
    }

    /** Adds the tasks in this order, the oldest first. */
    private static void insert(RegionName region, short... types) {
        for (int i = 0; i < types.length; i++) {
            long id = OUTBOX_IDS.incrementAndGet();
            Timestamp due = Timestamp.from(Instant.now().minusSeconds(60L + types.length - i));
            rows.insert(region, List.of(new OutboxEntry(id, types[i], "subject " + id, due)));
        }
    }
}
