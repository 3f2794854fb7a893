package dev.anvil.gateway.protocol.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the buffers into which a connection is read, and how long it is read before the next one has its turn.
 *
 * <p>Everything that such a connection keeps between two events is on the heap, where the {@link ClientMemory} accounts
 * for it. Direct memory, of which a gateway has much less, is used only for reads that are copied at once.
 *
 * <p>HTTP/2 costs time for each frame rather than for each byte. A megabyte of pings or of heads, which Netty would
 * read in one turn, occupies the event loop for tenths of a second. The turn of such a connection therefore ends after
 * a few frames, and the next read is only large enough for as many frames of the same size.
 */
final class ClientBuffers extends AdaptiveRecvByteBufAllocator {
    /**
     * Without arenas for direct memory, Netty does not move unsent data there. The chunks have only 512 KiB, and the
     * threads have no caches, because a few small buffers would otherwise keep the chunks of many clients that have
     * left.
     */
    static final ByteBufAllocator HEAP =
            new PooledByteBufAllocator(false, Runtime.getRuntime().availableProcessors(), 0, 8 << 10, 6, 0, 0, false);

    static final int SMALL_READ_BYTES = 16 << 10;

    /** Netty's default for sockets. */
    private static final int READS_PER_EVENT = 16;

    private static final int FRAMES_PER_TURN = 64;
    private static final int MIN_READ_BYTES = 512;

    private final Channel channel;
    private final ByteBufAllocator original;
    private @Nullable Supplier<ByteBuf> source = () -> HEAP.heapBuffer(SMALL_READ_BYTES);
    private @Nullable FrameCounter frames;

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

    /** For a client that speaks HTTP/2. */
    void useShortTurns(FrameCounter counter) {
        useDefaults();
        frames = counter;
    }

    @Override
    @SuppressWarnings("deprecation") // The interface of its successor is needed only by native transports.
    public Handle newHandle() {
        return new DelegatingHandle(super.newHandle()) {
            private int framesInTurn;
            private long nextReadBytes = SMALL_READ_BYTES;

            @Override
            public void reset(ChannelConfig config) {
                super.reset(config);
                framesInTurn = 0;
            }

            @Override
            public ByteBuf allocate(ByteBufAllocator allocator) {
                if (source != null) {
                    return source.get();
                }
                return allocator.ioBuffer(frames == null ? guess() : (int) Math.min(guess(), nextReadBytes));
            }

            /** Netty calls this when the handlers have processed a read. */
            @Override
            public boolean continueReading() {
                if (frames != null) {
                    int count = frames.take();
                    framesInTurn += count;
                    // Without a new frame, the read was a part of a long frame or of a TLS record.
                    long bytes = count == 0 ? 2L * lastBytesRead() : (long) lastBytesRead() * FRAMES_PER_TURN / count;
                    nextReadBytes = Math.max(MIN_READ_BYTES, bytes);
                }
                return framesInTurn < FRAMES_PER_TURN && super.continueReading();
            }
        };
    }
}
