package dev.anvil.runtime.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.CredentialClientInterceptor;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServicePortTest {
    private static final int CONNECTIONS = 4;
    private static final int CONNECTION_BYTES = 16 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ServiceCredential credential =
            new ServiceCredential(ClusterSecret.of("a cluster secret that is long enough"), InstantSource.system());
    private final MemoryAccount memory =
            new MemoryBudget(1 << 30, 0).open("connections", MemoryArea.HEAP, CONNECTIONS * CONNECTION_BYTES);
    private final AtomicInteger callsOfGrpc = new AtomicInteger();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private Server server;

    @BeforeEach
    void start() throws IOException {
        ServicePortServerFactory factory = new ServicePortServerFactory(
                "127.0.0.1:0",
                List.of(builder -> builder.addStreamTracerFactory(new CallCounter())),
                null,
                credential,
                new UnverifiedConnectionLimiter(memory),
                Optional.empty());
        factory.addService(new Healthy().bindService());
        server = factory.createServer().start();
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        server.shutdownNow();
    }

    @Test
    void callsWithTheClusterSecretAreServed() {
        assertThat(check(open(credential))).isEqualTo(ServingStatus.SERVING);
        assertThat(memory.usedBytes()).as("verified connections").isZero();
    }

    @Test
    void callsWithoutTheClusterSecretDoNotReachGrpc() {
        assertThatThrownBy(() -> check(open())).satisfies(ServicePortTest::isRefusal);
        ServiceCredential other =
                new ServiceCredential(ClusterSecret.of("another secret that is long enough"), InstantSource.system());
        assertThatThrownBy(() -> check(open(other))).satisfies(ServicePortTest::isRefusal);
        assertThat(callsOfGrpc).hasValue(0);
    }

    /** The client never ends its requests. */
    @Test
    void refusedCallsDoNotStayOpen() {
        ManagedChannel channel = open();
        for (int i = 0; i < 1_000; i++) {
            CompletableFuture<Throwable> failure = new CompletableFuture<>();
            StreamObserver<HealthCheckRequest> _ = ClientCalls.asyncBidiStreamingCall(
                    channel.newCall(
                            HealthGrpc.getWatchMethod().toBuilder()
                                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                                    .build(),
                            CallOptions.DEFAULT),
                    new StreamObserver<>() {
                        @Override
                        public void onNext(HealthCheckResponse response) {
                            failure.completeExceptionally(new AssertionError(response));
                        }

                        @Override
                        public void onError(Throwable refusal) {
                            failure.complete(refusal);
                        }

                        @Override
                        public void onCompleted() {
                            failure.completeExceptionally(new AssertionError("completed"));
                        }
                    });
            assertThat(failure).succeedsWithin(TIMEOUT).satisfies(ServicePortTest::isRefusal);
        }
        assertThat(callsOfGrpc).hasValue(0);
    }

    @Test
    void newConnectionsDisplaceTheOldestWithoutTheClusterSecret() throws IOException {
        ManagedChannel service = open(credential);
        check(service);
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 1; i <= CONNECTIONS; i++) {
                silent.add(new Socket(InetAddress.getLoopbackAddress(), server.getPort()));
                awaitConnections(i);
            }
            silent.add(new Socket(InetAddress.getLoopbackAddress(), server.getPort()));
            silent.getFirst().setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
            assertThat(silent.getFirst().getInputStream().readAllBytes())
                    .as("the server's settings, before it closes the connection")
                    .hasSizeLessThan(100);
            assertThat(memory.usedBytes()).isLessThanOrEqualTo(memory.maxBytes());
            assertThat(check(service)).isEqualTo(ServingStatus.SERVING);
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    /** Connections are accepted by several threads, so their order is known only if each one waits for the others. */
    private void awaitConnections(int count) {
        await().until(() -> memory.usedBytes() == (long) count * CONNECTION_BYTES);
    }

    private static void isRefusal(Throwable failure) {
        assertThat(Status.fromThrowable(failure).getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(failure).hasMessageContaining("ANVIL_CLUSTER_SECRET");
    }

    private ManagedChannel open(ServiceCredential... credentials) {
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext();
        for (ServiceCredential used : credentials) {
            builder.intercept(new CredentialClientInterceptor(used));
        }
        ManagedChannel channel = builder.build();
        channels.add(channel);
        return channel;
    }

    private static ServingStatus check(ManagedChannel channel) {
        return HealthGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TIMEOUT)
                .check(HealthCheckRequest.getDefaultInstance())
                .getStatus();
    }

    private static final class Healthy extends HealthGrpc.HealthImplBase {
        @Override
        public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
            observer.onNext(HealthCheckResponse.newBuilder()
                    .setStatus(ServingStatus.SERVING)
                    .build());
            observer.onCompleted();
        }
    }

    private final class CallCounter extends ServerStreamTracer.Factory {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            callsOfGrpc.incrementAndGet();
            return new ServerStreamTracer() {};
        }
    }
}
