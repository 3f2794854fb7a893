package dev.anvil.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

@RunsIn(Level.CI)
class ClusterTlsIT {
    private static final String SECRET = "0123456789abcdef0123456789abcdef";
    private static final String OTHER_SECRET = "f".repeat(32);

    @TempDir
    Path folder;

    private final List<ManagedChannel> channels = new ArrayList<>();
    private TestAuthority authority;
    private ConfigurableApplicationContext service;

    @BeforeEach
    void start() {
        authority = new TestAuthority(folder.resolve("cluster"));
        authority.hand(Duration.ofHours(1));
        service = run(authority.settings());
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        service.close();
    }

    @Test
    void acceptsCertificatesOfTheCluster() {
        assertThat(call(ClusterTls.of(authority.settings()), 1)).isEqualTo("served");
        assertThat(call(ClusterTls.of(authority.settings()), 2))
                .as("channel with two addresses")
                .isEqualTo("served");
    }

    @Test
    void refusesPlainConnectionsAndForeignCertificates() {
        assertThat(call(Optional.empty(), 1)).isEqualTo(Status.Code.UNAVAILABLE.name());
        TestAuthority others = new TestAuthority(folder.resolve("others"));
        others.hand(Duration.ofHours(1));
        assertThat(call(ClusterTls.of(others.settings()), 1)).isEqualTo(Status.Code.UNAVAILABLE.name());
        // This client trusts the server, but the server does not trust the client.
        Map<String, String> mixed = others.settings();
        mixed.put("ANVIL_CLUSTER_TLS_CA", folder.resolve("cluster/ca.pem").toString());
        assertThat(call(ClusterTls.of(mixed), 1)).isEqualTo(Status.Code.UNAVAILABLE.name());
    }

    @Test
    void renewedFilesAreUsedWithoutARestart() {
        Optional<ClusterTls> client = ClusterTls.of(authority.settings());
        ManagedChannel status = open(client, 1);
        assertThat(call(status)).isEqualTo("served");
        authority.hand(Duration.ofHours(-1));
        await().until(() -> !call(client, 1).equals("served"));
        assertThat(call(status)).as("the call that was running").isEqualTo("served");
        authority.hand(Duration.ofHours(1));
        await().until(() -> call(client, 1).equals("served"));
    }

    @Test
    void withoutFilesOnlyOwnersOfTheSecretCanConnect() {
        restart(Map.of());

        assertThat(call(derivedFrom(SECRET), 1)).isEqualTo("served");
        assertThat(call(derivedFrom(OTHER_SECRET), 1)).isEqualTo(Status.Code.UNAVAILABLE.name());
        assertThat(call(Optional.empty(), 1)).isEqualTo(Status.Code.UNAVAILABLE.name());
    }

    @Test
    void bothSecretsOfARotationAreTrusted() {
        restart(Map.of("anvil.cluster-secret-also-accepted", OTHER_SECRET));

        assertThat(call(derivedFrom(OTHER_SECRET, SECRET), 1)).isEqualTo("served");
    }

    @Test
    void canBeTurnedOffUnlessThereAreFiles() {
        restart(Map.of(ClusterTls.ENABLED, "false"));
        assertThat(call(Optional.empty(), 1)).isEqualTo("served");

        Map<String, String> files = authority.settings();
        files.put(ClusterTls.ENABLED, "false");
        restart(files);
        assertThat(call(Optional.empty(), 1)).isEqualTo(Status.Code.UNAVAILABLE.name());
    }

    private void restart(Map<String, String> settings) {
        service.close();
        service = run(settings);
    }

    private static Optional<ClusterTls> derivedFrom(String... secrets) {
        return Optional.of(ClusterCertificates.following(new LiveSecret(List.of(secrets)), InstantSource.system()));
    }

    @Test
    void refusesIncompleteSettings() {
        Map<String, String> half = authority.settings();
        half.remove("ANVIL_CLUSTER_TLS_CA");
        assertThatThrownBy(() -> run(half))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("ANVIL_CLUSTER_TLS_CA");
    }

    private ConfigurableApplicationContext run(Map<String, String> settings) {
        List<String> arguments = new ArrayList<>(List.of(
                "--anvil.cluster-secret=" + SECRET,
                "--spring.grpc.server.address=127.0.0.1",
                "--spring.grpc.server.port=0",
                "--spring.main.banner-mode=off"));
        settings.forEach((name, value) -> arguments.add("--" + name + "=" + value));
        SpringApplication application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .build();
        return application.run(arguments.toArray(String[]::new));
    }

    private ManagedChannel open(Optional<ClusterTls> tls, int addresses) {
        HostPort address = new HostPort(
                "127.0.0.1", service.getBean(GrpcServerLifecycle.class).getPort());
        ServiceChannelFactory opener = new ServiceChannelFactory(
                new ServiceCredential(ClusterSecret.of(SECRET), InstantSource.system()), new InProcessServers(), tls);
        ManagedChannel channel = opener.open(java.util.Collections.nCopies(addresses, address));
        channels.add(channel);
        return channel;
    }

    private String call(Optional<ClusterTls> tls, int addresses) {
        return call(open(tls, addresses));
    }

    /** Returns the answer, or the failure. */
    private static String call(ManagedChannel channel) {
        try {
            return MembershipServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(10, TimeUnit.SECONDS)
                    .getView(GetViewRequest.getDefaultInstance())
                    .getRegion();
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode().name();
        }
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {
        @Bean
        MembershipServiceGrpc.MembershipServiceImplBase membership() {
            return new MembershipServiceGrpc.MembershipServiceImplBase() {
                @Override
                public void getView(GetViewRequest request, StreamObserver<ClusterView> observer) {
                    observer.onNext(ClusterView.newBuilder().setRegion("served").build());
                    observer.onCompleted();
                }
            };
        }
    }
}
