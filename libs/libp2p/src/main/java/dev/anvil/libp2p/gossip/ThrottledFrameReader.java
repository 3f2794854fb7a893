package dev.anvil.libp2p.gossip;

import dev.anvil.libp2p.transport.TokenBucket;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the stream of one peer. Reading pauses while the peer is not admitted, exceeds its rate, or while earlier
 * frames are not processed yet. Only this peer's sending is delayed then.
 */
final class ThrottledFrameReader extends SimpleChannelInboundHandler<ByteBuf> {
    private static final Logger log = LoggerFactory.getLogger(ThrottledFrameReader.class);

    private final GossipLimits limits;
    private final FrameBudget budget;
    private final BiConsumer<byte[], Runnable> consumer;
    private final TokenBucket rate;
    /** Frames that arrived together with the protocol negotiation, before reading could be paused. */
    private final Deque<byte[]> earlyFrames = new ArrayDeque<>();

    private boolean admitted;
    private boolean overRate;
    private int unprocessedBytes;

    /** @param consumer receives each frame, with a callback to run when it is processed */
    ThrottledFrameReader(
            GossipLimits limits, FrameBudget budget, boolean admitted, BiConsumer<byte[], Runnable> consumer) {
        this.limits = limits;
        this.budget = budget;
        this.admitted = admitted;
        this.consumer = consumer;
        this.rate = new TokenBucket(limits.bytesPerSecond(), System.nanoTime());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        readOrPause(context);
    }

    void admit(ChannelHandlerContext context) {
        admitted = true;
        while (!earlyFrames.isEmpty()) {
            process(context, earlyFrames.remove());
        }
        readOrPause(context);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
        if (admitted) {
            process(context, ByteBufUtil.getBytes(frame));
        } else {
            earlyFrames.add(ByteBufUtil.getBytes(frame));
        }
    }

    private void process(ChannelHandlerContext context, byte[] frame) {
        int bytes = frame.length;
        unprocessedBytes += bytes;
        budget.acquire(bytes);
        consumer.accept(frame, () -> handled(context, bytes));
        long pauseNanos = rate.take(bytes, System.nanoTime());
        if (pauseNanos > 0) {
            overRate = true;
            context.executor()
                    .schedule(
                            () -> {
                                overRate = false;
                                readOrPause(context);
                            },
                            pauseNanos,
                            TimeUnit.NANOSECONDS);
        }
        readOrPause(context);
    }

    /** Called on the router's thread. */
    private void handled(ChannelHandlerContext context, int bytes) {
        budget.release(bytes);
        if (!context.executor().isShuttingDown()) {
            context.executor().execute(() -> {
                unprocessedBytes -= bytes;
                readOrPause(context);
            });
        }
    }

    private void readOrPause(ChannelHandlerContext context) {
        // A peer without unprocessed frames is always read, because no completed frame would resume the reading.
        boolean full = unprocessedBytes > limits.inboundBytesPerPeer() || budget.isExhausted() && unprocessedBytes > 0;
        context.channel().config().setAutoRead(admitted && !overRate && !full);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.debug("Gossip stream of {} closed: {}", context.channel().remoteAddress(), cause.toString());
        context.close();
    }
}
