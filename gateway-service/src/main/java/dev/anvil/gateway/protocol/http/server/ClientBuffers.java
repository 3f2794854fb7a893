package dev.anvil.gateway.protocol.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the buffers of a connection until it turns out to be one of HTTP/2 or of another node.
 *
 * <p>Everything that such a connection keeps between two events is on the heap, where the {@link ClientMemory} accounts
 * for it. Direct memory, of which a gateway has much less, is used only for reads that are copied at once.
 */
final class ClientBuffers extends AdaptiveRecvByteBufAllocator {
    /**
     * Without arenas for direct memory, Netty does not move unsent data there. The chunks have only 512 KiB, and the
     * threads have no caches, because a few small buffers would otherwise keep the chunks of a crowd that has left.
     */
    static final ByteBufAllocator HEAP =
            new PooledByteBufAllocator(false, Runtime.getRuntime().availableProcessors(), 0, 8 << 10, 6, 0, 0, false);

    static final int SMALL_READ_BYTES = 16 << 10;

    /** Netty's default for sockets. */
    private static final int READS_PER_EVENT = 16;

    private final Channel channel;
    private final ByteBufAllocator original;
    private @Nullable Supplier<ByteBuf> source = () -> HEAP.heapBuffer(SMALL_READ_BYTES);

    /** Must be called before the first read, after which a channel keeps its source of buffers. */
    ClientBuffers(Channel channel) {
        this.channel = channel;
        this.original = channel.alloc();
        maxMessagesPerRead(READS_PER_EVENT);
        channel.config().setAllocator(HEAP).setRecvByteBufAllocator(this);
    }

    void readInto(Supplier<ByteBuf> buffers) {
        source = buffers;
    }

    void useDefaults() {
        source = null;
        channel.config().setAllocator(original);
    }

    @Override
    @SuppressWarnings("deprecation") // The interface of its successor is needed only by native transports.
    public Handle newHandle() {
        return new DelegatingHandle(super.newHandle()) {
            @Override
            public ByteBuf allocate(ByteBufAllocator allocator) {
                return source == null ? super.allocate(allocator) : source.get();
            }
        };
    }
}
