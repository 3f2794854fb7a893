package dev.anvil.standalone.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedPortListenerTest {
    private static final String LARGE =
            IntStream.range(0, 500_000).mapToObj(String::valueOf).collect(Collectors.joining());

    private final SharedPortListener listener = new SharedPortListener();
    private final CompletableFuture<Channel> accepted = new CompletableFuture<>();

    private static final class View extends MembershipServiceGrpc.MembershipServiceImplBase {
        @Override
        public void getView(GetViewRequest request, StreamObserver<ClusterView> observer) {
            observer.onNext(ClusterView.newBuilder().setRegion(LARGE).build());
            observer.onCompleted();
        }
    }

    private final class Gateway extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            listener.accept(context.channel());
            accepted.complete(context.channel());
        }
    }

    @Test
    void serverAnswersOnTheSocketOfTheGatewayWithALargeWindow() throws Exception {
        Server server = listener.newServer().addService(new View()).build().start();
        var loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        Channel port = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new Gateway())
                .bind("127.0.0.1", 0)
                .sync()
                .channel();
        var credential = new ServiceCredential(ClusterSecret.of("a1".repeat(32)), InstantSource.system());
        ManagedChannel client = new ServiceChannelFactory(credential, new InProcessServers(), Optional.empty())
                .openForData(new HostPort("127.0.0.1", ((InetSocketAddress) port.localAddress()).getPort()));
        try {
            ClusterView view = MembershipServiceGrpc.newBlockingStub(client)
                    .withDeadlineAfter(Duration.ofMinutes(1))
                    .getView(GetViewRequest.getDefaultInstance());

            assertThat(view.getRegion()).isEqualTo(LARGE);
            var encoder =
                    accepted.get().pipeline().get(Http2ConnectionHandler.class).encoder();
            assertThat(accepted.get().config().getWriteBufferHighWaterMark()).isGreaterThan(256 << 10);
            assertThat(encoder.flowController().windowSize(encoder.connection().connectionStream()))
                    .isGreaterThan(8 << 20);
        } finally {
            client.shutdownNow();
            server.shutdownNow().awaitTermination();
            var _ = loop.shutdownGracefully();
        }
    }
}
