package dev.anvil.metadata.linearizability;

import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.ServedDatabase;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SeededTest;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.dao.DataAccessException;

/**
 * Many clients work on a few keys in buckets with all versioning states, while connections of PostgreSQL are
 * terminated. The history of every key must be linearizable. {@code -Danvil.linearizability.steps} sets the length.
 */
@RunsIn({Level.CI, Level.MODELS})
class LinearizabilityIT {
    private static final int STEPS = Integer.getInteger("anvil.linearizability.steps", 60);

    @SeededTest
    void historyIsLinearizable(long seed) throws Exception {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            HistoryRun run = on(catalogue, seed);
            run.run();
            run.requireAnOrder();
            Invariants.hold(catalogue);
        }
    }

    @SeededTest(regressions = 43_299_368)
    void historyIsLinearizableWithBrokenConnections(long seed) throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        String url = TestPostgres.migrated(Schema.REGIONAL).url();
        try (RegionalCatalogue catalogue = connect(url)) {
            HistoryRun run = on(catalogue, seed);
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                threads.submit(() -> endBackends(catalogue, run, done, new Random(seed)));
                try {
                    run.run();
                } finally {
                    done.set(true);
                }
            }
            run.requireAnOrder();
        }
        // The first pool can still have connections that were terminated just after their last statement.
        try (RegionalCatalogue catalogue = connect(url)) {
            Invariants.hold(catalogue);
        }
    }

    private static RegionalCatalogue connect(String url) {
        return new RegionalCatalogue(
                RegionalCatalogue.RULES, new ServedDatabase(Schema.REGIONAL, RegionalCatalogue.CONNECTIONS, url));
    }

    private static HistoryRun on(RegionalCatalogue catalogue, long seed) {
        return new HistoryRun(new CatalogueKeys(catalogue), seed, STEPS);
    }

    /**
     * A terminated connection interrupts a transaction before its commit, after it, or between commit and answer.
     * Between two terminations the clients must complete a step, so that there are answers even on a slow machine.
     */
    private static void endBackends(RegionalCatalogue catalogue, HistoryRun run, AtomicBoolean done, Random random) {
        int taken = -1;
        while (!done.get()) {
            try {
                TimeUnit.MILLISECONDS.sleep(5 + random.nextInt(20));
                if (run.taken() == taken) {
                    continue;
                }
                taken = run.taken();
                catalogue.jdbc.sql("""
                                select pg_terminate_backend(pid) from pg_stat_activity
                                where datname = current_database() and pid <> pg_backend_pid() and state <> 'idle'
                                order by random() limit 2""").query(Boolean.class).list();
            } catch (DataAccessException _) {
                // The connection of this thread was terminated as well. The next call uses a new one.
            } catch (InterruptedException _) {
                return;
            }
        }
    }
}
