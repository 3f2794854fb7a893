package dev.anvil.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No in-process server runs, so calls that use the transport fail as unavailable. */
class ServiceChannelFactoryTest {
    private static final HostPort PUBLIC_ADDRESS = new HostPort("127.0.0.1", 5001);

    private final InProcessServers servers = new InProcessServers();
    private final ServiceChannelFactory channels = new ServiceChannelFactory(
            new ServiceCredential(ClusterSecret.of("a secret for this test only"), InstantSource.system()),
            servers,
            Optional.empty());
    private ManagedChannel data;
    private ManagedChannel ordinary;

    @BeforeEach
    void openChannelsBeforeTheServerHasStarted() {
        servers.add(PUBLIC_ADDRESS, "storage", List.of(), false);
        data = channels.openForData(PUBLIC_ADDRESS);
        ordinary = channels.open(PUBLIC_ADDRESS);
        servers.add(new HostPort("127.0.0.1", 5002), "storage", List.of(new Health().bindService()), false);
    }

    @AfterEach
    void close() {
        data.shutdownNow();
        ordinary.shutdownNow();
    }

    @Test
    void streamsOfDataNeedNoTransport() throws Exception {
        assertThat(watch(data, CallOptions.DEFAULT)).isEqualTo(Status.Code.OK);
    }

    @Test
    void streamsWithADeadlineOrAnExecutorUseTheTransport() throws Exception {
        assertThat(watch(data, CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES)))
                .isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(watch(data, CallOptions.DEFAULT.withExecutor(Runnable::run))).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void streamsOfOtherChannelsUseTheTransport() throws Exception {
        assertThat(watch(ordinary, CallOptions.DEFAULT)).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void aChannelThatIsShutDownRefusesStreams() throws Exception {
        data.shutdown();
        assertThat(watch(data, CallOptions.DEFAULT)).isEqualTo(Status.Code.UNAVAILABLE);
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

    private static Status.Code watch(ManagedChannel channel, CallOptions options) throws Exception {
        CompletableFuture<Status> status = new CompletableFuture<>();
        ClientCalls.asyncServerStreamingCall(
                channel.newCall(HealthGrpc.getWatchMethod(), options),
                HealthCheckRequest.getDefaultInstance(),
                new StreamObserver<>() {
                    @Override
                    public void onNext(HealthCheckResponse response) {}

                    @Override
                    public void onError(Throwable failure) {
                        status.complete(Status.fromThrowable(failure));
                    }

                    @Override
                    public void onCompleted() {
                        status.complete(Status.OK);
                    }
                });
        return status.get(30, TimeUnit.SECONDS).getCode();
    }

    private static final class Health extends HealthGrpc.HealthImplBase {
        @Override
        public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
            observer.onCompleted();
        }
    }
}
