package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.LeaseTasksRequest;
import dev.anvil.metadata.v1.RegionCatalogueGrpc;
import dev.anvil.metadata.v1.TaskQueueGrpc;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@RunsIn({Level.CI, Level.LATENCY})
class DatabaseOutageClassifierIT {
    private static final Duration FAST = Duration.ofSeconds(8);

    private final HttpClient http = HttpClient.newHttpClient();
    private final DatabaseRelay toGlobal =
            new DatabaseRelay(TestPostgres.empty().url());
    private final DatabaseRelay toRegional =
            new DatabaseRelay(TestPostgres.empty().url());
    private final RunningService service = RunningService.start(toGlobal.url(), toRegional.url(), Map.of());
    private final RegionCatalogueGrpc.RegionCatalogueBlockingStub regions =
            RegionCatalogueGrpc.newBlockingStub(service.channel());

    DatabaseOutageClassifierIT() throws IOException {}

    @AfterEach
    void restoreConnections() {
        toGlobal.restore();
        toRegional.restore();
        await("the service recovers by itself").until(() -> status("/actuator/health/readiness") == 200);
        await("the catalogue answers again").until(this::answers);
    }

    @AfterAll
    void stop() throws IOException {
        service.close();
        toGlobal.close();
        toRegional.close();
    }

    @Test
    void callsFailFastAsUnavailable() {
        toGlobal.interrupt();
        long begin = System.nanoTime();
        ServiceFailure failure = Refusals.of(this::list);
        assertThat(failure.kind()).isEqualTo(ServiceFailure.Kind.UNAVAILABLE);
        assertThat(failure.reason()).isEqualTo("CATALOGUE_AWAY");
        assertThat(failure.message()).contains("try again").doesNotContain("jdbc");
        Latency.assertAtMost("The refusal", Duration.ofNanos(System.nanoTime() - begin), FAST);
    }

    @Test
    void waitingWorkersAreNotified() {
        toGlobal.interrupt();
        ServiceFailure failure = Refusals.of(() -> TaskQueueGrpc.newBlockingStub(service.channel())
                .leaseTasks(LeaseTasksRequest.newBuilder()
                        .setWorkerId("worker")
                        .setLeaseSeconds(30)
                        .setWaitMillis(5_000)
                        .build()));
        assertThat(failure.kind()).isEqualTo(ServiceFailure.Kind.UNAVAILABLE);
    }

    @Test
    void serviceWithoutRegionalDatabaseIsAliveButNotReady() {
        toRegional.interrupt();
        await("not ready").until(() -> status("/actuator/health/readiness") == 503);
        assertThat(status("/actuator/health/liveness")).isEqualTo(200);
        assertThat(body("/actuator/health/readiness")).contains("\"regional\":\"not reachable\"");
    }

    @Test
    void serviceWithoutGlobalDatabaseStaysReady() {
        toGlobal.interrupt();
        await("the outage is reported")
                .until(() -> body("/actuator/health/readiness").contains("\"global\":\"not reachable\""));
        assertThat(status("/actuator/health/readiness")).isEqualTo(200);
    }

    private void list() {
        assertThat(regions.listRegions(ListRegionsRequest.getDefaultInstance()).getRegionsList())
                .isNotEmpty();
    }

    private boolean answers() {
        try {
            list();
            return true;
        } catch (RuntimeException _) {
            return false;
        }
    }

    private int status(String path) {
        return get(path).statusCode();
    }

    private String body(String path) {
        return get(path).body();
    }

    private HttpResponse<String> get(String path) {
        try {
            return http.send(
                    HttpRequest.newBuilder(service.management(path)).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
