package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.database.KillablePostgres;
import dev.anvil.metadata.linearizability.HistoryRun;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.DescribeCatalogueRequest;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * During the operations of many clients the metadata service, then PostgreSQL, then both are killed. The history of
 * every key must be linearizable. {@code -Danvil.linearizability.steps} sets the length.
 */
@RunsIn(Level.KILLS)
class KilledProcessesIT {
    private static final int STEPS = Integer.getInteger("anvil.linearizability.steps", 150);

    @TempDir
    Path folder;

    @Test
    void historyIsLinearizableWithKilledProcesses() throws Exception {
        long seed = Seed.value();
        try (KillablePostgres postgres = new KillablePostgres(folder.resolve("postgres"));
                ServiceProcess service = new ServiceProcess(
                        postgres.create("global"), postgres.create("regional"), folder.resolve("service.log"));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            await("the service answers").until(() -> answers(service));
            HistoryRun run = new HistoryRun(new RpcKeys(service.channel()), seed, STEPS);
            Future<List<Integer>> kills = threads.submit(() -> kill(run, postgres, service));
            try {
                run.run();
            } finally {
                if (run.taken() < run.steps()) {
                    kills.cancel(true);
                }
            }
            assertThat(kills.get())
                    .as("completed steps before each kill, of " + run.steps())
                    .hasSize(3);
            run.requireAnOrder();
            Invariants.hold(postgres.jdbcClient("regional"));
            postgres.jdbcClient("regional")
                    .sql("update bucket set history_retention = '0'")
                    .update();
            everyDeadBlobIsReclaimedOnce(postgres);
        }
    }

    private static boolean answers(ServiceProcess service) {
        try {
            return !BlobCatalogueGrpc.newBlockingStub(service.channel())
                    .describeCatalogue(DescribeCatalogueRequest.getDefaultInstance())
                    .getCatalogueId()
                    .isEmpty();
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    /** After a quarter, half and three quarters of the steps. */
    private static List<Integer> kill(HistoryRun run, KillablePostgres postgres, ServiceProcess service)
            throws Exception {
        List<Callable<Void>> deaths = List.of(
                () -> {
                    service.killAndStart();
                    return null;
                },
                () -> {
                    postgres.killAndStart();
                    return null;
                },
                () -> {
                    service.killAndStart();
                    postgres.killAndStart();
                    return null;
                });
        List<Integer> killedAt = new ArrayList<>();
        for (Callable<Void> death : deaths) {
            killedAt.add(run.awaitTaken(run.steps() * (killedAt.size() + 1) / 4));
            death.call();
        }
        return killedAt;
    }

    /** A crash between outbox and queue repeats the copy, but must not duplicate the task. */
    private static void everyDeadBlobIsReclaimedOnce(KillablePostgres postgres) {
        String dead = "select blob_id::text from blob where state = 2";
        String waiting = "select subject from outbox where type = 1";
        await("the history has expired")
                .until(() -> strings(postgres, "regional", "select key from object_history")
                        .isEmpty());
        await("all is handed over")
                .until(() -> strings(postgres, "regional", waiting).isEmpty());
        List<String> tasks = strings(postgres, "global", "select subject from task where type = 1");
        assertThat(tasks).isNotEmpty().doesNotHaveDuplicates();
        assertThat(tasks).containsExactlyInAnyOrderElementsOf(strings(postgres, "regional", dead));
    }

    private static List<String> strings(KillablePostgres postgres, String database, String sql) {
        return postgres.jdbcClient(database).sql(sql).query(String.class).list();
    }
}
