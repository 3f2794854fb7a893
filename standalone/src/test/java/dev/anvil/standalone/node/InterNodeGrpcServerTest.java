package dev.anvil.standalone.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.failover.v1.FailoverServiceGrpc;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.postgres.member.rpc.FailoverGrpcService;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.port.PortBinding;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.ClusterCertificates;
import dev.anvil.runtime.tls.ClusterTls;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InterNodeGrpcServerTest {
    private static final String SECRET = "a1".repeat(32);

    private final LiveSecret ofServer = new LiveSecret(List.of(SECRET));
    private final InterNodeGrpcServer server =
            new InterNodeGrpcServer(new ServiceCredential(ClusterSecret.of(SECRET), InstantSource.system()));

    private InetSocketAddress listening;

    private static final class View extends MembershipServiceGrpc.MembershipServiceImplBase {
        @Override
        public void getView(GetViewRequest request, StreamObserver<ClusterView> observer) {
            observer.onNext(ClusterView.newBuilder().setRegion("here").build());
            observer.onCompleted();
        }
    }

    @BeforeEach
    void start() throws IOException {
        server.add(List.of(new View().bindService(), new FailoverGrpcService().bindService()));
        listening = server.start(
                new HostPort("127.0.0.1", 0), ClusterCertificates.following(ofServer, InstantSource.system()));
    }

    @AfterEach
    void stop() throws InterruptedException {
        server.close();
    }

    private static ClusterTls certificate(String... secrets) {
        return ClusterCertificates.following(new LiveSecret(List.of(secrets)), InstantSource.system());
    }

    private String regionWith(Optional<ClusterTls> tls) {
        HostPort address = new HostPort("127.0.0.1", listening.getPort());
        ManagedChannel channel = new ServiceChannelFactory(
                        new ServiceCredential(ClusterSecret.of(SECRET), InstantSource.system()),
                        new InProcessServers(),
                        tls)
                .open(address);
        try {
            return MembershipServiceGrpc.newBlockingStub(channel)
                    .getView(GetViewRequest.getDefaultInstance())
                    .getRegion();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void nodesWithTheSameSecretTrustEachOther() {
        assertThat(regionWith(Optional.of(certificate(SECRET)))).isEqualTo("here");
    }

    @Test
    void callsAboutTheCatalogueWithoutTheSecretEndBeforeTheirFirstMessage() {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", listening.getPort(), certificate(SECRET).clientCredentials())
                .overrideAuthority(ClusterTls.NAME)
                .build();
        try {
            List<CompletableFuture<Status>> ends = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                FailoverServiceGrpc.getServiceDescriptor()
                        .getMethods()
                        .forEach(method -> ends.add(open(channel, method)));
            }

            assertThat(ends).map(end -> end.join().getCode()).containsOnly(Status.Code.UNAUTHENTICATED);
        } finally {
            channel.shutdownNow();
        }
    }

    private static <R> CompletableFuture<Status> open(ManagedChannel channel, MethodDescriptor<?, R> method) {
        CompletableFuture<Status> end = new CompletableFuture<>();
        // The client sends the headers at once only for a stream.
        MethodDescriptor<?, R> streaming = method.toBuilder()
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .build();
        channel.newCall(streaming, CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES))
                .start(
                        new ClientCall.Listener<>() {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                end.complete(status);
                            }
                        },
                        new Metadata());
        return end;
    }

    @Test
    void connectionsWithoutAHandshakeAreLimited() throws IOException {
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < 2 * InterNodeGrpcServer.MAX_UNVERIFIED_CONNECTIONS; i++) {
                silent.add(new Socket(listening.getAddress(), listening.getPort()));
            }
            // Less than the time after which Netty ends a handshake.
            silent.getFirst().setSoTimeout(8_000);
            assertThat(silent.getFirst().getInputStream().read()).isEqualTo(-1);
            assertThat(regionWith(Optional.of(certificate(SECRET)))).isEqualTo("here");
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    /** A node that starts runs the programs of PostgreSQL, and each of them inherits its sockets for a moment. */
    @Test
    void releasedPortIsFreeAlthoughProgramsAreStarted() throws Exception {
        HostPort address = PortBinding.bind(new HostPort("127.0.0.1", 0));
        ClusterTls tls = certificate(SECRET);
        try (ExecutorService executor = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < 100; round++) {
                server.standInForGateway(address, tls);
                Future<Process> program = executor.submit(new ProcessBuilder("true")::start);
                server.releaseGatewayPort();
                try (Socket next = new Socket()) {
                    next.setReuseAddress(true);
                    next.bind(new InetSocketAddress(address.host(), address.port()));
                }
                assertThat(program.get().waitFor()).isZero();
            }
        }
    }

    @Test
    void certificatesFollowEachStepOfARotation() {
        String fresh = "b2".repeat(32);
        ofServer.set(List.of(SECRET, fresh));
        assertThat(regionWith(Optional.of(certificate(SECRET)))).isEqualTo("here");
        assertThat(regionWith(Optional.of(certificate(fresh, SECRET)))).isEqualTo("here");
        ofServer.set(List.of(fresh, SECRET));
        assertThat(regionWith(Optional.of(certificate(SECRET, fresh)))).isEqualTo("here");
        assertThat(regionWith(Optional.of(certificate(fresh)))).isEqualTo("here");
        ofServer.set(List.of(fresh));
        assertThatThrownBy(() -> regionWith(Optional.of(certificate(SECRET, fresh))))
                .isInstanceOf(StatusRuntimeException.class);
    }

    @Test
    void clientsWithoutTheSecretAreRefused() {
        ClusterTls other = certificate("the secret of another cluster");
        assertThatThrownBy(() -> regionWith(Optional.of(other))).isInstanceOf(StatusRuntimeException.class);
        assertThatThrownBy(() -> regionWith(Optional.empty())).isInstanceOf(StatusRuntimeException.class);
    }
}
