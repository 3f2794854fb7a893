package dev.anvil.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ServiceChannelFactoryTest {
    private static final HostPort PUBLIC_ADDRESS = new HostPort("127.0.0.1", 5001);

    private final InProcessServers servers = new InProcessServers();
    private final ServiceChannelFactory channels = new ServiceChannelFactory(
            new ServiceCredential(ClusterSecret.of("a secret for this test only"), InstantSource.system()),
            servers,
            Optional.empty());

    @Test
    void drivesOfANodeThatStartsLaterAreFound() {
        LocalShards drives = _ -> {
            throw Status.NOT_FOUND.asException();
        };
        servers.add(PUBLIC_ADDRESS, "storage", List.of(), false);
        Supplier<Optional<LocalShards>> found = channels.localShards(PUBLIC_ADDRESS);
        assertThat(found.get()).isEmpty();
        servers.addShards("storage", drives);
        assertThat(found.get()).containsSame(drives);
        assertThat(channels.localShards(new HostPort("127.0.0.1", 5002)).get()).isEmpty();
    }

    @Test
    void registeredMetadataServicesAreUsedWhileTheirNameLeadsNowhere() throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
        List<HostPort> registered = new CopyOnWriteArrayList<>();
        ManagedChannel channel = channels.openFollowing(
                List.of(new HostPort("metadata.invalid", 1)), registered::stream, () -> Duration.ofMinutes(1));
        try {
            channel.getState(true);
            registered.add(new HostPort("127.0.0.1", server.getPort()));

            assertThat(HealthGrpc.newBlockingStub(channel)
                            .withWaitForReady()
                            .check(HealthCheckRequest.getDefaultInstance())
                            .getStatus())
                    .isEqualTo(ServingStatus.SERVING);
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    /** Linux drops the packets of further connections while the backlog of a port is full. */
    @Test
    void anAttemptToConnectEndsSoonIfItsPacketsAreDropped() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket _ = new Socket(silent.getInetAddress(), silent.getLocalPort());
                Socket _ = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
            ManagedChannel channel =
                    channels.open(new HostPort(silent.getInetAddress().getHostAddress(), silent.getLocalPort()));
            try {
                HealthGrpc.HealthBlockingStub health = HealthGrpc.newBlockingStub(channel);
                assertThatThrownBy(() -> health.check(HealthCheckRequest.getDefaultInstance()))
                        .hasCauseInstanceOf(ConnectTimeoutException.class);
            } finally {
                channel.shutdownNow();
            }
        }
    }
}
