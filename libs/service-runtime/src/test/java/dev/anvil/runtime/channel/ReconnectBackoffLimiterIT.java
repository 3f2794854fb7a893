package dev.anvil.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@RunsIn(Level.CI)
class ReconnectBackoffLimiterIT {
    /** gRPC alone dials at most seven times in {@link #PERIOD}, with ever longer pauses. */
    private static final int FAILED_DIALS = 9;

    private static final Duration PERIOD = Duration.ofSeconds(30);

    private final InProcessServers inProcess = new InProcessServers();
    private final ServiceChannelFactory channels = new ServiceChannelFactory(
            new ServiceCredential(ClusterSecret.of("the secret of a test cluster"), InstantSource.system()),
            inProcess,
            Optional.empty());

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void keepsDialingUntilAServiceStarts(int addresses) throws Exception {
        int port = freePort();
        HostPort address = new HostPort("127.0.0.1", port);
        ManagedChannel channel = channels.open(
                addresses == 1 ? List.of(address) : List.of(address, new HostPort("127.0.0.1", freePort())));
        try {
            try (ServerSocket refusing = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                refusing.setSoTimeout(Math.toIntExact(PERIOD.toMillis()));
                channel.getState(true);
                assertTimeout(PERIOD, () -> {
                    for (int dial = 0; dial < FAILED_DIALS; dial++) {
                        refusing.accept().close();
                    }
                });
            }
            Server server = serve(port);
            try {
                await().until(() -> answers(channel));
            } finally {
                server.shutdownNow();
            }
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void channelToAnAliasFollowsItsAddresses() throws Exception {
        HostPort alias = new HostPort("alias", 1);
        AtomicInteger port = new AtomicInteger(1);
        inProcess.addAlias(alias, () -> List.of(new HostPort("127.0.0.1", port.get())));
        ManagedChannel channel = channels.open(alias);
        Server server = serve(0);
        try {
            port.set(server.getPort());
            await().atMost(PERIOD).until(() -> answers(channel));
            // Its connection still looks healthy, as that of a machine does that has just died.
            port.set(1);
            await().atMost(PERIOD).until(() -> !answers(channel));
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    @Test
    void ignoresChannelsThatAreShutDown() throws Exception {
        ManagedChannel channel = channels.open(new HostPort("127.0.0.1", freePort()));
        channel.shutdownNow();
        assertThat(channel.awaitTermination(5, TimeUnit.SECONDS)).isTrue();
    }

    private static boolean answers(ManagedChannel channel) {
        try {
            HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(1, TimeUnit.SECONDS)
                    .check(HealthCheckRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    private static Server serve(int port) throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
