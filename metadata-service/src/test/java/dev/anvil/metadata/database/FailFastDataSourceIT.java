package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.database.NoPrimaryException;
import dev.anvil.runtime.database.PrimaryWait;
import dev.anvil.runtime.setting.PostgresUrl;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TransferQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pool while the primary changes. Each health check begins when the test permits it, and then fails. */
class FailFastDataSourceIT {
    private final TransferQueue<PrimaryWait> checks = new LinkedTransferQueue<>();
    private final AtomicInteger brokenConnections = new AtomicInteger();
    private final AtomicInteger timeouts = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();
    private final FailFastDataSource source = open();

    @AfterEach
    void close() {
        source.close();
    }

    @Test
    void aRequestOutwaitsTheRefillOfThePoolOnlyAfterAChangeOfThePrimary() throws SQLException {
        timeouts.set(2);
        source.getConnection().close();

        timeouts.set(100);
        assertThatThrownBy(source::getConnection).hasMessage("timed out");
        timeouts.set(1);
        assertThatThrownBy(source::getConnection).hasMessage("timed out");
    }

    @Test
    void aPrimaryIsUnreachableOnlyAfterTwoFailedChecksOfItsOwn() throws InterruptedException {
        check(() -> 1);
        assertThat(source.isReachable()).isTrue();
        check(() -> 2);
        assertThat(source.isReachable()).isTrue();
        check(() -> 2);
        assertThat(source.isReachable()).isFalse();
    }

    @Test
    void aMinorityKeepsItsReasonAndServesAsSoonAsThereIsAPrimary() throws InterruptedException, SQLException {
        check(() -> {
            throw new NoPrimaryException("this node is alone");
        });
        assertThat(source.isReachable()).isFalse();
        assertThat(source.whyNoPrimary()).isEqualTo("this node is alone");
        source.getConnection().close();
    }

    @Test
    void aRequestSkipsTheBrokenConnectionsOfThePoolButDoesNotTryForever() throws SQLException {
        brokenConnections.set(4);
        source.getConnection().close();
        brokenConnections.set(100);
        assertThatThrownBy(source::getConnection).hasMessage("terminated");
    }

    @Test
    void aBackgroundTaskLeavesTheFirstSecondOfANewPrimaryToRequests() throws Exception {
        FutureTask<Duration> borrow = new FutureTask<>(() -> {
            long began = System.nanoTime();
            source.getConnection().close();
            return Duration.ofNanos(System.nanoTime() - began);
        });
        try (BackgroundTask task = BackgroundTask.every(Duration.ofHours(1), "poll", borrow)) {
            task.start();

            assertThat(borrow.get()).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        }
    }

    private void check(PrimaryWait primary) throws InterruptedException {
        checks.transfer(primary);
        await().until(checks::hasWaitingConsumer);
    }

    private int awaitPrimary() throws SQLException {
        try {
            return Thread.currentThread().getName().endsWith("-database-check")
                    ? checks.take().awaitPrimary()
                    : 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("the test has ended", e);
        }
    }

    private FailFastDataSource open() {
        var database = TestPostgres.empty();
        WriteGuardedDataSource connections = new WriteGuardedDataSource(database.dataSource(), _ -> true);
        HikariConfig config = new HikariConfig();
        config.setDataSource(connections);
        config.setMaximumPoolSize(4);
        config.setMinimumIdle(0);
        HikariDataSource pool = new HikariDataSource(config) {
            @Override
            public Connection getConnection() throws SQLException {
                if (brokenConnections.getAndDecrement() > 0) {
                    throw new SQLException("terminated", "57P01");
                }
                if (timeouts.getAndDecrement() > 0) {
                    nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
                    throw new SQLTransientConnectionException("timed out");
                }
                return super.getConnection();
            }
        };
        return new FailFastDataSource(
                pool,
                connections,
                new StandbyBarrier(),
                this::awaitPrimary,
                () -> {
                    throw new SQLException("refused", "08001");
                },
                new DatabaseWait("URL", PostgresUrl.parse("URL", database.url()), InstantSource.system()),
                () -> false,
                nanos::get);
    }
}
