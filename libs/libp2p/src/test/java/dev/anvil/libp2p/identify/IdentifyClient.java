package dev.anvil.libp2p.identify;

import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.wire.FrameDecoder;
import dev.anvil.libp2p.wire.pb.IdentifyMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The requesting side of the identify protocol, which Anvil does not need. */
public final class IdentifyClient {
    private IdentifyClient() {}

    public static IdentifyMessage request(Connection connection) throws Exception {
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        connection.openStream(
                List.of(Identify.PROTOCOL),
                (_, _, stream) -> stream.pipeline()
                        .addLast(new FrameDecoder(8 << 10), new SimpleChannelInboundHandler<ByteBuf>() {
                            @Override
                            protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
                                reply.complete(ByteBufUtil.getBytes(frame));
                            }
                        }));
        return IdentifyMessage.parseFrom(reply.get(20, TimeUnit.SECONDS));
    }
}
