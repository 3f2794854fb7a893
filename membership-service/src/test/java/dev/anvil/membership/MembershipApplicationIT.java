package dev.anvil.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.UseMainMethod;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Starts the service by its main method, with its own configuration file and without any other service. */
@RunsIn(Level.NODES)
@DirtiesContext
@SpringBootTest(
        useMainMethod = UseMainMethod.ALWAYS,
        webEnvironment = WebEnvironment.DEFINED_PORT,
        properties = {
            "REGION=eu-west-1",
            "CLUSTER_SECRET=0123456789abcdef0123456789abcdef",
            "ANVIL_MEMBERSHIP_BIND=127.0.0.1",
            "ANVIL_MEMBERSHIP_PORT=0",
            "ANVIL_MEMBERSHIP_MANAGEMENT_PORT=0",
            "CLUSTER_LISTEN_ADDR=/ip4/127.0.0.1/udp/0/quic-v1",
            "ENABLE_MDNS=false"
        })
class MembershipApplicationIT {
    @TempDir
    static Path folder;

    @DynamicPropertySource
    static void folder(DynamicPropertyRegistry properties) {
        properties.add("anvil.membership.data", folder::toString);
    }

    @Test
    void becomesReady(@LocalServerPort int port) throws IOException {
        assertThat(status(port, "health/liveness")).isEqualTo(200);
        assertThat(status(port, "prometheus")).isEqualTo(200);
        await().until(() -> status(port, "health/readiness") == 200);
    }

    @Test
    void servesOtherServicesOnlyByTls(
            @Autowired GrpcServerLifecycle server,
            @Autowired ServiceChannelFactory channels,
            @Autowired ServiceCredential credential) {
        HostPort address = new HostPort("127.0.0.1", server.getPort());
        ManagedChannel encrypted = channels.open(address);
        ManagedChannel plain =
                new ServiceChannelFactory(credential, new InProcessServers(), Optional.empty()).open(address);
        try {
            assertThat(HealthGrpc.newBlockingStub(encrypted).check(HealthCheckRequest.getDefaultInstance()))
                    .isNotNull();
            assertThatThrownBy(() -> HealthGrpc.newBlockingStub(plain).check(HealthCheckRequest.getDefaultInstance()))
                    .hasMessageContaining("UNAVAILABLE");
        } finally {
            encrypted.shutdownNow();
            plain.shutdownNow();
        }
    }

    private static int status(int port, String endpoint) throws IOException {
        URI url = URI.create("http://127.0.0.1:" + port + "/actuator/" + endpoint);
        return ((HttpURLConnection) url.toURL().openConnection()).getResponseCode();
    }
}
