package dev.anvil.gc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.UseMainMethod;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;

/** Starts the service by its main method, with its own configuration file and without any other service. */
@RunsIn(Level.NODES)
@DirtiesContext
@SpringBootTest(
        useMainMethod = UseMainMethod.ALWAYS,
        webEnvironment = WebEnvironment.DEFINED_PORT,
        properties = {
            "REGION=eu-west-1",
            "CLUSTER_SECRET=0123456789abcdef0123456789abcdef",
            "ANVIL_GC_WORKER_BIND=127.0.0.1",
            "ANVIL_GC_WORKER_MANAGEMENT_PORT=0",
            "METADATA_ADDRS=127.0.0.1:1",
            "MEMBERSHIP_ADDRS=127.0.0.1:1"
        })
class GcWorkerApplicationIT {
    @Test
    void isAliveButNotReady(@LocalServerPort int port) throws IOException {
        assertThat(status(port, "health/liveness")).isEqualTo(200);
        assertThat(status(port, "prometheus")).isEqualTo(200);
        assertThat(status(port, "health/readiness")).isEqualTo(503);
    }

    private static int status(int port, String endpoint) throws IOException {
        URI url = URI.create("http://127.0.0.1:" + port + "/actuator/" + endpoint);
        return ((HttpURLConnection) url.toURL().openConnection()).getResponseCode();
    }
}
