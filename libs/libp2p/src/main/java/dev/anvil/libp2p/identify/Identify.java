package dev.anvil.libp2p.identify;

import com.google.protobuf.ByteString;
import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.hostkey.PublicKey;
import dev.anvil.libp2p.transport.ProtocolRegistry;
import dev.anvil.libp2p.wire.FrameEncoder;
import dev.anvil.libp2p.wire.MalformedWireException;
import dev.anvil.libp2p.wire.pb.IdentifyMessage;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.quic.QuicStreamChannel;
import java.util.List;
import java.util.function.Supplier;

/** The answering side of the identify protocol. */
public final class Identify {
    public static final String PROTOCOL = "/ipfs/id/1.0.0";

    /** Peers use this protocol to announce changes of their description. It is accepted and ignored. */
    public static final String PUSH_PROTOCOL = "/ipfs/id/push/1.0.0";

    private static final String PROTOCOL_VERSION = "ipfs/0.1.0";
    private static final int MAX_STREAMS = 2;

    private Identify() {}

    /**
     * Registers the handler that answers with this host's description, which contains the peer's address as seen by
     * this host.
     */
    public static void register(
            ProtocolRegistry protocols, PublicKey key, String agent, Supplier<List<Multiaddr>> addresses) {
        protocols.add(PROTOCOL, MAX_STREAMS, (connection, _, stream) -> {
            stream.pipeline().addLast(new InboundDataDiscardHandler());
            IdentifyMessage.Builder message = IdentifyMessage.newBuilder()
                    .setPublicKey(ByteString.copyFrom(key.encoded()))
                    .setProtocolVersion(PROTOCOL_VERSION)
                    .setAgentVersion(agent)
                    .addAllProtocols(protocols.names())
                    .setObservedAddr(ByteString.copyFrom(
                            Multiaddr.of(connection.remoteAddress()).encode()));
            for (Multiaddr address : addresses.get()) {
                message.addListenAddrs(ByteString.copyFrom(address.withoutPeer().encode()));
            }
            writeMessage(stream, message.build().toByteArray());
        });
        protocols.add(
                PUSH_PROTOCOL,
                MAX_STREAMS,
                (_, _, stream) -> stream.pipeline().addLast(new InboundDataDiscardHandler()));
    }

    private static void writeMessage(QuicStreamChannel stream, byte[] message) {
        stream.eventLoop()
                .execute(() -> stream.writeAndFlush(FrameEncoder.of(stream.alloc(), message))
                        .addListener(_ -> stream.shutdownOutput()));
    }

    /** Ignores the input of a stream up to a limit, beyond which the stream is closed. */
    private static final class InboundDataDiscardHandler extends SimpleChannelInboundHandler<ByteBuf> {
        private static final int MAX_BYTES = 64 << 10;

        private int receivedBytes;

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            receivedBytes += bytes.readableBytes();
            if (receivedBytes > MAX_BYTES) {
                throw new MalformedWireException("more than " + MAX_BYTES + " bytes on an identify stream");
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                context.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
