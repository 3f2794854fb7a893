package dev.anvil.gateway.protocol.http.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import org.jspecify.annotations.Nullable;

/**
 * Charges the frames of an HTTP/2 connection that its socket has not taken. Flow control covers only the bodies of
 * responses. A client that reads nothing can still cause any number of other frames, such as acknowledgements of pings,
 * resets and heads, each of which occupies many times its size.
 */
final class UnsentFrames extends ChannelOutboundHandlerAdapter {
    /** The buffer, the promises and the listeners of a write, and its part of a stream that ends with it. */
    private static final int WRITE_BYTES = 512;

    /** The account of the connections covers this much, which is more than a blocked download has. */
    private static final int FREE_BYTES = 8 << 10;

    private final ClientConnections.Connection account;
    private @Nullable ChannelPromise lastWrite;
    private int unflushedWrites;
    private long bytes;

    UnsentFrames(ClientConnections.Connection account) {
        this.account = account;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        lastWrite = promise.unvoid();
        unflushedWrites++;
        var _ = context.write(message, lastWrite);
    }

    /** Writes complete in order, so one listener is enough for all that are flushed together. */
    @Override
    public void flush(ChannelHandlerContext context) {
        ChannelPromise last = lastWrite;
        long flushedBytes = (long) unflushedWrites * WRITE_BYTES;
        lastWrite = null;
        unflushedWrites = 0;
        context.flush();
        if (last != null && !last.isDone()) {
            add(flushedBytes);
            last.addListener(_ -> {
                // The client reads, so its deadline begins again.
                account.set(ClientConnections.State.SERVING, 0);
                add(-flushedBytes);
            });
        }
    }

    private void add(long change) {
        bytes += change;
        if (bytes > FREE_BYTES) {
            account.set(ClientConnections.State.UNFINISHED, bytes);
        }
    }
}
