package dev.anvil.gateway.protocol.http.oneport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.SslHandler;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a client's connection with a new one to another server of this process, such as Tomcat. */
final class ConnectionRelay {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionRelay.class);

    private final Function<Channel, ChannelFuture> servers;

    /** @param servers opens a connection to the server, for a connection of a client */
    ConnectionRelay(Function<Channel, ChannelFuture> servers) {
        this.servers = servers;
    }

    void start(Channel client, ProtocolDetector detector) {
        client.config().setAutoRead(false);
        // The next part of a response is read only when the socket has taken the previous one.
        client.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1, 1));
        client.config().setRecvByteBufAllocator(TomcatConnectionFactory.receiveBufferAllocator());
        servers.apply(client).addListener(connected -> {
            if (connected.isSuccess()) {
                connect(client, ((ChannelFuture) connected).channel(), detector);
            } else {
                LOG.warn("Cannot relay a connection: {}", String.valueOf(connected.cause()));
                detector.takeReceived().release();
                client.close();
            }
        });
    }

    private static void connect(Channel client, Channel server, ProtocolDetector detector) {
        if (!client.isActive()) {
            server.close();
            return;
        }
        removeGrpcHandlers(client.pipeline(), detector);
        client.pipeline().replace(detector, "relay", RelayHandler.to(server));
        server.writeAndFlush(detector.takeReceived());
        client.read();
    }

    private static void removeGrpcHandlers(ChannelPipeline pipeline, ProtocolDetector detector) {
        for (String name : pipeline.names()) {
            ChannelHandler handler = pipeline.get(name);
            if (handler != null && handler != detector && !(handler instanceof SslHandler)) {
                pipeline.remove(handler);
            }
        }
    }
}
