package dev.anvil.metadata.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import io.github.resilience4j.core.IntervalFunction;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class TaskQueueMetersIT {
    private final DataSource regional = TestPostgres.migrated(Schema.REGIONAL).dataSource();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void outboxIsCountedDuringAnOutageOfTheGlobalDatabase() {
        TaskQueueMeters meters = meters(unreachable(), regional);
        meters.update();
        assertThat(entries()).isZero();
        JdbcClient.create(regional)
                .sql("insert into outbox (type, subject, due) select 1, 'blob', now() from generate_series(1, 7)")
                .update();
        meters.update();
        assertThat(entries()).isEqualTo(7);
    }

    @Test
    void countIsUnknownDuringAnOutageOfTheRegionalDatabase() {
        meters(TestPostgres.migrated(Schema.GLOBAL).dataSource(), unreachable()).update();
        assertThat(entries()).isNaN();
    }

    private TaskQueueMeters meters(DataSource global, DataSource regional) {
        TaskQueue queue = new TaskQueue(
                new TaskRows(JdbcClient.create(global)),
                transactions(global),
                IntervalFunction.of(Duration.ofSeconds(1)),
                3,
                new WakeupSignal(),
                Optional.of(new OutboxReader(JdbcClient.create(regional), transactions(regional))));
        return new TaskQueueMeters(queue, InstantSource.system(), registry);
    }

    private static TransactionTemplate transactions(DataSource source) {
        return new TransactionTemplate(new JdbcTransactionManager(source));
    }

    private static DataSource unreachable() {
        PGSimpleDataSource unreachable = new PGSimpleDataSource();
        unreachable.setURL("jdbc:postgresql://127.0.0.1:1/anvil");
        return unreachable;
    }

    private double entries() {
        return registry.get("anvil.outbox.entries").gauge().value();
    }
}
