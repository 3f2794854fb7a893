package dev.anvil.gateway.protocol.http.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reports to {@link SlowResponseAborter} how much data of each stream waits for the client, of S3 and gRPC alike. */
final class UnsentDataFlowController extends DefaultHttp2RemoteFlowController {
    /** With less, concurrent streams would get many small frames. */
    private static final int MIN_FRAME_BYTES = 16 << 10;

    private final Http2ConnectionHandler http2;
    private final SlowResponseAborter responses;
    private final Http2Connection.PropertyKey responseKey;
    private final long maxBlockedNanos;
    private final LongSupplier clock;
    private long writabilityChangedNanos;

    /** @param maxBlocked how long the connection may accept no data before a slow response closes it */
    UnsentDataFlowController(
            Http2ConnectionHandler http2, SlowResponseAborter responses, Duration maxBlocked, LongSupplier clock) {
        super(http2.connection(), distributor(http2.connection()));
        this.http2 = http2;
        this.responses = responses;
        this.responseKey = http2.connection().newKey();
        this.maxBlockedNanos = maxBlocked.toNanos();
        this.clock = clock;
        this.writabilityChangedNanos = clock.getAsLong();
    }

    private static UniformStreamByteDistributor distributor(Http2Connection connection) {
        UniformStreamByteDistributor distributor = new UniformStreamByteDistributor(connection);
        distributor.minAllocationChunk(MIN_FRAME_BYTES);
        return distributor;
    }

    @Override
    public void addFlowControlled(Http2Stream stream, FlowControlled frame) {
        SlowResponseAborter.Response unsent = stream.getProperty(responseKey);
        if (unsent == null) {
            Channel channel = channelHandlerContext().channel();
            unsent = responses.newResponse(channel.eventLoop(), channel.remoteAddress(), () -> abort(stream));
            stream.setProperty(responseKey, unsent);
        }
        unsent.queued(frame.size());
        super.addFlowControlled(stream, new MeteredFrame(frame, unsent));
    }

    /**
     * Every change is a sign that the client reads. The connection can be blocked again when this is called, because
     * Netty writes waiting data first.
     */
    @Override
    public void channelWritabilityChanged() throws Http2Exception {
        writabilityChangedNanos = clock.getAsLong();
        super.channelWritabilityChanged();
    }

    private void abort(Http2Stream stream) {
        ChannelHandlerContext context = channelHandlerContext();
        if (!context.channel().isWritable() && clock.getAsLong() - writabilityChangedNanos >= maxBlockedNanos) {
            // The client does not read the connection at all.
            context.close();
        } else if (stream.state() != Http2Stream.State.CLOSED) {
            http2.resetStream(context, stream.id(), Http2Error.ENHANCE_YOUR_CALM.code(), context.newPromise());
            // Releases the waiting data now, because a blocked connection sends the reset later.
            stream.close();
            context.flush();
        }
    }

    private record MeteredFrame(FlowControlled frame, SlowResponseAborter.Response response) implements FlowControlled {
        @Override
        public int size() {
            return frame.size();
        }

        @Override
        public void write(ChannelHandlerContext context, int allowedBytes) {
            int before = frame.size();
            frame.write(context, allowedBytes);
            response.sent(before - frame.size());
        }

        @Override
        public boolean merge(ChannelHandlerContext context, FlowControlled next) {
            return frame.merge(context, next instanceof MeteredFrame metered ? metered.frame : next);
        }

        @Override
        public void error(@Nullable ChannelHandlerContext context, Throwable cause) {
            int unsent = frame.size();
            frame.error(context, cause);
            response.sent(unsent);
        }

        @Override
        public void writeComplete() {
            frame.writeComplete();
        }
    }
}
