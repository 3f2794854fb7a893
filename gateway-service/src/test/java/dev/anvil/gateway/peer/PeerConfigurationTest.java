package dev.anvil.gateway.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CheckDatabasesRequest;
import dev.anvil.metadata.v1.CheckDatabasesResponse;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.database.PrimaryWait;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class PeerConfigurationTest {
    private volatile long secondsLeft;

    @Test
    void callsOfANodeWithoutTheRoleMetadataOutlastAFailover() throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new DeadlineRecorder())
                .build()
                .start();
        HostPort alias = new HostPort("other-nodes", 1);
        InProcessServers local = new InProcessServers();
        local.addAlias(alias, () -> List.of(new HostPort("127.0.0.1", server.getPort())));
        ServiceCredential credential =
                new ServiceCredential(ClusterSecret.of("the secret of this cluster"), InstantSource.system());
        ManagedChannel channel = new PeerConfiguration()
                .metadataChannel(
                        new ServiceChannelFactory(credential, local, Optional.empty()),
                        new MetadataSettings(alias.toString()),
                        () -> ClusterView.EMPTY,
                        Optional.of(() -> 0),
                        new ExpectedCatalogue());
        try {
            var _ = CatalogueHealthGrpc.newBlockingStub(channel)
                    .checkDatabases(CheckDatabasesRequest.getDefaultInstance());

            assertThat(secondsLeft).isGreaterThanOrEqualTo(PrimaryWait.MAX_WAIT.toSeconds());
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private final class DeadlineRecorder extends CatalogueHealthGrpc.CatalogueHealthImplBase {
        @Override
        public void checkDatabases(CheckDatabasesRequest request, StreamObserver<CheckDatabasesResponse> observer) {
            secondsLeft = Context.current().getDeadline().timeRemaining(TimeUnit.SECONDS);
            observer.onNext(CheckDatabasesResponse.getDefaultInstance());
            observer.onCompleted();
        }
    }
}
