package dev.anvil.libp2p.multistream;

import dev.anvil.libp2p.wire.FrameEncoder;
import dev.anvil.libp2p.wire.MalformedWireException;
import dev.anvil.libp2p.wire.Varint;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The common part of both sides: reading lines, the protocol header, limits on time and size, and the removal from the
 * pipeline.
 */
abstract class NegotiationHandler extends ByteToMessageDecoder {
    static final String HEADER = "/multistream/1.0.0";
    static final String NOT_AVAILABLE = "na";

    private static final int MAX_LINE_BYTES = 1024;

    private final Duration timeout;
    private final Consumer<String> installer;
    private boolean started;
    private boolean protocolConfirmed;
    private boolean done;
    private @Nullable Future<?> deadline;

    /** @param installer adds the handlers of the protocol that was agreed */
    NegotiationHandler(Duration timeout, Consumer<String> installer) {
        this.installer = installer;
        this.timeout = timeout;
    }

    /** Sends what this side sends first, after its header. */
    abstract void sendProtocol(ChannelHandlerContext context);

    /** Called for each line of the peer except for its header. */
    abstract void line(ChannelHandlerContext context, String line) throws IOException;

    abstract void failed(Throwable cause);

    static void writeLine(ChannelHandlerContext context, String line) {
        context.write(FrameEncoder.ofLine(context.alloc(), line));
    }

    final void agreed(ChannelHandlerContext context, String protocol) {
        end();
        context.flush();
        installer.accept(protocol);
        context.pipeline().remove(this);
    }

    private void end() {
        done = true;
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    private void fail(ChannelHandlerContext context, Throwable cause) {
        if (!done) {
            end();
            failed(cause);
            context.close();
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (context.channel().isActive()) {
            start(context);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        start(context);
        context.fireChannelActive();
    }

    private void start(ChannelHandlerContext context) {
        if (started) {
            return;
        }
        started = true;
        deadline = context.executor()
                .schedule(
                        () -> fail(context, new TimeoutException("No protocol negotiated within " + timeout)),
                        timeout.toMillis(),
                        TimeUnit.MILLISECONDS);
        writeLine(context, HEADER);
        sendProtocol(context);
        context.flush();
    }

    @Override
    protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws IOException {
        while (!done) {
            int start = in.readerIndex();
            long length = Varint.tryRead(in);
            if (length == Varint.INCOMPLETE) {
                return;
            }
            if (length < 1 || length > MAX_LINE_BYTES) {
                throw new MalformedWireException("line of " + length + " bytes");
            }
            if (in.readableBytes() < length) {
                in.readerIndex(start);
                return;
            }
            handleLine(context, in.readString((int) length, StandardCharsets.UTF_8));
        }
    }

    private void handleLine(ChannelHandlerContext context, String terminated) throws IOException {
        if (!terminated.endsWith("\n")) {
            throw new MalformedWireException("line without a newline");
        }
        String line = terminated.substring(0, terminated.length() - 1);
        if (protocolConfirmed) {
            line(context, line);
        } else if (line.equals(HEADER)) {
            protocolConfirmed = true;
        } else {
            throw new MalformedWireException("'" + line + "' instead of the header of multistream-select");
        }
    }

    @Override
    public final void channelInactive(ChannelHandlerContext context) throws Exception {
        fail(context, new ClosedChannelException());
        super.channelInactive(context);
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(context, cause);
    }
}
