package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.fail;

import dev.anvil.gateway.protocol.http.SelfSigned;
import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.gateway.security.admission.MinRate;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.s3.error.S3ErrorException;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.DataInputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

class NodeConnectionAcceptorTest {
    private final AtomicInteger handedOver = new AtomicInteger();

    @Test
    void onlyAConnectionWithACertificateOfTheClusterIsHandedOver(@TempDir Path own, @TempDir Path other)
            throws Exception {
        SslBundle cluster = certificate(own);
        KeyManager[] foreign = certificate(other).getManagers().getKeyManagers();
        var loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            SocketAddress port = new ServerBootstrap()
                    .group(loop)
                    .channel(NioServerSocketChannel.class)
                    .childHandler(sharedPort(ClusterTls.of(cluster.getStores())))
                    .bind("127.0.0.1", 0)
                    .sync()
                    .channel()
                    .localAddress();

            assertThatIOException().isThrownBy(() -> assertEcho(port, cluster, new KeyManager[0]));
            assertThatIOException().isThrownBy(() -> assertEcho(port, cluster, foreign));
            assertThat(handedOver).hasValue(0);

            assertEcho(port, cluster, cluster.getManagers().getKeyManagers());
            assertThat(handedOver).hasValue(1);
        } finally {
            var _ = loop.shutdownGracefully();
        }
    }

    private ChannelInitializer<Channel> sharedPort(ClusterTls tls) {
        var nodes = new NodeConnectionAcceptor(new InterNodePort(tls, this::echo, Optional::empty, () -> {}));
        RequestHandler noRequests = new RequestHandler() {
            @Override
            public void handle(Exchange exchange) {
                fail("a node was taken for a client");
            }

            @Override
            public void refuse(Exchange exchange, S3ErrorException error) {
                fail("a node was taken for a client");
            }
        };
        HttpServer server = new HttpServer(
                noRequests,
                new ClientConnectionSettings(Duration.ofMinutes(1), 8, 0, 8, MinRate.NONE),
                new ClientMemory(64 << 20, 1, 1),
                ClientTls.of(new DefaultSslBundleRegistry(), false),
                Http2Memory.open(new MemoryBudget(512 << 20, 512 << 20)),
                InstantSource.system());
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel client) {
                client.pipeline()
                        .addLast(ProtocolDetector.ofSharedPort(
                                server, Optional.of(nodes), _ -> fail("a node was taken for a client")));
            }
        };
    }

    private void echo(Channel node) {
        handedOver.incrementAndGet();
        node.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                var _ = context.writeAndFlush(message);
            }
        });
    }

    /** The data is sent while the server still verifies the certificate. */
    private static void assertEcho(SocketAddress port, SslBundle cluster, KeyManager[] keys) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, cluster.getManagers().getTrustManagers(), null);
        byte[] sent = new byte[20_000];
        new Random(1).nextBytes(sent);
        try (Socket socket = context.getSocketFactory().createSocket()) {
            socket.setSoTimeout(60_000);
            socket.connect(port);
            socket.getOutputStream().write(sent);
            byte[] received = new byte[sent.length];
            new DataInputStream(socket.getInputStream()).readFully(received);
            assertThat(received).isEqualTo(sent);
        }
    }

    private static SslBundle certificate(Path folder) throws Exception {
        SelfSigned.write(folder);
        var certificate = PemSslStoreDetails.forCertificate("file:" + folder.resolve("certificate.pem"));
        return SslBundle.of(
                new PemSslStoreBundle(certificate.withPrivateKey("file:" + folder.resolve("key.pem")), certificate));
    }
}
