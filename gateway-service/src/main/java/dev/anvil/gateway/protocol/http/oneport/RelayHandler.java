package dev.anvil.gateway.protocol.http.oneport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/** One side of a relay: forwards received data to the other side, and stops reading while the other side is blocked. */
final class RelayHandler extends ChannelInboundHandlerAdapter {
    /** Data is written to clients in small pieces, because only complete writes count as progress of a slow client. */
    private static final int MAX_WRITE_BYTES = 16 << 10;

    private final Channel peer;
    private final SlowResponseAborter.@Nullable Response response;

    private RelayHandler(Channel peer, SlowResponseAborter.@Nullable Response response) {
        this.peer = peer;
        this.response = response;
    }

    static RelayHandler to(Channel peer) {
        return new RelayHandler(peer, null);
    }

    /** Ends the connection if its client reads too slowly. */
    static RelayHandler ofResponses(Channel client, SlowResponseAborter responses) {
        return new RelayHandler(client, responses.newResponse(client.eventLoop(), client::close));
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.read();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (response == null) {
            peer.write(message, peer.voidPromise());
            return;
        }
        ByteBuf bytes = (ByteBuf) message;
        while (bytes.readableBytes() > MAX_WRITE_BYTES) {
            writeResponse(response, bytes.readRetainedSlice(MAX_WRITE_BYTES));
        }
        writeResponse(response, bytes);
    }

    private void writeResponse(SlowResponseAborter.Response unsent, ByteBuf bytes) {
        int length = bytes.readableBytes();
        unsent.queued(length);
        peer.write(bytes).addListener(sent -> unsent.sent(length));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        peer.flush();
        if (peer.isWritable()) {
            context.read();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            peer.read();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (peer.isActive()) {
            // Closes the other side after the pending data is written.
            peer.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // If one side fails, both are closed.
        context.close();
    }
}
