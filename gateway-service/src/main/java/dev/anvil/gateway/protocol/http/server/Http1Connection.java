package dev.anvil.gateway.protocol.http.server;

import dev.anvil.s3.error.S3ErrorException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection with HTTP/1.1 or HTTP/1.0. It serves one request at a time, and runs on its event loop.
 *
 * <p>After every event, {@link #advance} parses as much as it may, and then derives from the fields whether to read
 * the socket and what the connection costs. Reading stops while the request has enough of its body, and while a
 * pipelined request waits for the current one.
 *
 * <p>A socket that is closed with unread input sends a reset, which can destroy the last response on its way. The
 * connection therefore <a href="https://www.rfc-editor.org/rfc/rfc9112#name-tear-down">closes in stages</a>: it ends
 * its output, and discards the input for a short time.
 */
final class Http1Connection extends ChannelInboundHandlerAdapter {
    /** How much of an unused body is read and discarded, in order to keep the connection or to close it cleanly. */
    static final int MAX_DISCARDED_BYTES = 2 << 20;

    static final Duration LINGER = Duration.ofSeconds(2);

    /** The connection ends after this many requests in a row that did not wait for the previous response. */
    private static final int MAX_PIPELINED_REQUESTS = 3;

    /** Reads with TLS are small, because an incomplete TLS record keeps the whole buffer into which it was read. */
    private static final int TLS_READ_BYTES = 32 << 10;

    /**
     * The send buffer after {@link Exchange#limitBuffers}. Linux doubles this value, and by default allows no larger
     * one.
     */
    static final int LIMITED_SOCKET_BYTES = 208 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(Http1Connection.class);

    private final HttpServer server;
    private final SocketChannel channel;
    private final ClientConnections.Connection account;
    private final ClientTls.@Nullable Handler tls;
    private final Exchange.Peer peer;
    private final Http1Decoder decoder = new Http1Decoder();

    private ByteBuf input = Unpooled.EMPTY_BUFFER;
    private @Nullable Http1Exchange exchange;
    private @Nullable S3ErrorException refusal;
    private int pipelinedRequests;
    private long discardedBytes;
    /** The response of a finished request is waiting for the client. */
    private boolean sending;
    /** No further request is read, and the input is discarded. */
    private boolean closing;

    private boolean lingering;
    private boolean inputEnded;
    private volatile boolean paused;
    /** The size of the send buffer, or 0 while the system chooses it. */
    private volatile int socketBytes;

    Http1Connection(HttpServer server, Channel client, ClientConnections.Connection account, ClientBuffers buffers) {
        this.server = server;
        this.channel = (SocketChannel) client;
        this.account = account;
        this.tls = client.pipeline().get(ClientTls.Handler.class);
        this.peer = Exchange.Peer.of(channel, server.tls().isEnabled());
        channel.config().setAllowHalfClosure(true);
        buffers.readInto(this::newReadBuffer);
    }

    /** Answers the first request with this error. */
    void refuseWith(S3ErrorException error) {
        refusal = error;
    }

    private ByteBuf newReadBuffer() {
        int wanted = exchange != null && decoder.isInBody() ? exchange.body.freeBytes() : 0;
        int bytes = Math.max(wanted, ClientBuffers.SMALL_READ_BYTES);
        return tls == null
                ? ByteBufAllocator.DEFAULT.directBuffer(bytes)
                : ClientBuffers.HEAP.heapBuffer(Math.min(bytes, TLS_READ_BYTES));
    }

    @Override
    public void channelRead(ChannelHandlerContext unused, Object message) {
        input = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ClientBuffers.HEAP, input, (ByteBuf) message);
        advance();
    }

    /** Charges the memory of an incomplete TLS record, which causes this event but no {@link #channelRead}. */
    @Override
    public void channelReadComplete(ChannelHandlerContext unused) {
        updateAccount();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext unused, Object event) {
        if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent) {
            inputEnded = true;
            channel.eventLoop().execute(this::advance);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext unused) {
        if (exchange != null) {
            exchange.disconnected();
        }
        failBody(ClientDisconnectedException::new);
        closing = true;
        input.release();
        input = Unpooled.EMPTY_BUFFER;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext unused, Throwable cause) {
        closeAfter(channel, cause);
    }

    /** Resets and invalid TLS records are not logged, because any client can cause them. */
    static void closeAfter(Channel channel, Throwable failure) {
        if (!(failure instanceof IOException) && !(failure instanceof DecoderException)) {
            LOG.error("A connection of a client has failed: {}", channel.remoteAddress(), failure);
        }
        ClientConnections.closeNow(channel);
    }

    private void failBody(Supplier<IOException> cause) {
        if (exchange != null && decoder.isInBody()) {
            exchange.body.fail(cause);
        }
    }

    /** Lets the connection read again when the request has taken enough of its body. Any thread may call it. */
    void resumeFor(Http1Exchange reader) {
        if (paused && reader.body.isHalfEmpty()) {
            paused = false;
            reader.onLoop(this::advance);
        }
    }

    private void advance() {
        readBody();
        if (exchange == null && !sending && !closing && !decoder.isInBody() && input.isReadable()) {
            readRequest();
        }
        if (closing) {
            discardedBytes += input.readableBytes();
            input.skipBytes(input.readableBytes());
        }
        keepRestOfInput();
        if (inputEnded && exchange != null) {
            exchange.inputEnded();
            failBody(ClientDisconnectedException::new);
        }
        boolean finished = exchange == null && !sending;
        if ((finished && inputEnded) || (exchange == null && discardedBytes > MAX_DISCARDED_BYTES)) {
            ClientConnections.closeNow(channel);
        } else if (finished && (closing || (server.connections().isStopping() && !input.isReadable()))) {
            linger();
        }
        updateReading();
        updateAccount();
    }

    private void readBody() {
        if (closing || !decoder.isInBody()) {
            return;
        }
        try {
            decoder.readBody(
                    channel.pipeline().lastContext(), input, exchange != null ? exchange::received : this::discard);
        } catch (MalformedBodyException _) {
            failBody(MalformedBodyException::new);
            closing = true;
        }
    }

    private void discard(ByteBuf data, boolean last) {
        discardedBytes = last ? 0 : discardedBytes + data.readableBytes();
    }

    private void readRequest() {
        try {
            if (refusal != null) {
                throw refusal;
            }
            RequestHead head = decoder.readHead(channel.pipeline().lastContext(), input);
            if (head != null) {
                Http1Exchange next = new Http1Exchange(server, this, channel.eventLoop(), peer, head);
                exchange = next;
                readBody();
                next.start();
            }
        } catch (S3ErrorException e) {
            closing = true;
            exchange =
                    new Http1Exchange(server, this, channel.eventLoop(), peer, RequestHead.unreadable(HttpMethod.GET));
            exchange.refuse(e);
        }
    }

    /** Moves unparsed bytes out of the buffer of the read, which may be large or direct. */
    private void keepRestOfInput() {
        if (!input.isReadable() || input.isDirect() || input.readerIndex() > 0) {
            ByteBuf rest = input.isReadable()
                    ? ClientBuffers.HEAP.heapBuffer(input.readableBytes()).writeBytes(input)
                    : Unpooled.EMPTY_BUFFER;
            input.release();
            input = rest;
        }
    }

    private void updateReading() {
        // The field paused is set before the queue is checked. Otherwise a request that empties the queue in between
        // would not resume the reading.
        paused = exchange != null && decoder.isInBody() && !closing;
        boolean full = exchange != null && paused && exchange.body.freeBytes() <= 0;
        paused = full && paused;
        boolean waits = closing ? discardedBytes > MAX_DISCARDED_BYTES : hasPipelinedRequest();
        channel.config().setAutoRead(!full && !waits && !inputEnded);
    }

    private boolean hasPipelinedRequest() {
        return (exchange != null || sending) && !decoder.isInBody() && input.isReadable();
    }

    private void updateAccount() {
        long unsent = unsentBytes();
        long held = unsent + input.capacity() + decoder.partialHeadBytes();
        if (tls != null) {
            held += tls.heldBytes() + (unsent > 0 ? ClientTls.Handler.RECORD_BYTES : 0);
        }
        if (exchange != null) {
            account.set(ClientConnections.State.SERVING, held);
        } else if (held > 0 || sending || closing || decoder.isInBody()) {
            account.set(ClientConnections.State.UNFINISHED, held + (decoder.isInBody() ? RequestHead.MAX_BYTES : 0));
        } else {
            account.set(ClientConnections.State.IDLE, 0);
        }
    }

    /** Netty tells the size of its queue only relative to the water marks, and has no queue after a shutdown. */
    private long unsentBytes() {
        if (channel.isWritable()) {
            return channel.config().getWriteBufferHighWaterMark() + 1L - channel.bytesBeforeUnwritable();
        }
        long aboveMark = channel.bytesBeforeWritable();
        return aboveMark == Long.MAX_VALUE ? 0 : channel.config().getWriteBufferLowWaterMark() - 1L + aboveMark;
    }

    private void linger() {
        closing = true;
        if (!lingering) {
            lingering = true;
            ChannelFuture sent = tls == null ? channel.pipeline().newSucceededFuture() : tls.closeOutbound();
            sent.addListener(_ -> channel.shutdownOutput());
            Future<?> timer = channel.eventLoop()
                    .schedule(() -> ClientConnections.closeNow(channel), LINGER.toNanos(), TimeUnit.NANOSECONDS);
            channel.closeFuture().addListener(_ -> timer.cancel(false));
        }
    }

    boolean isServing(Http1Exchange candidate) {
        return exchange == candidate;
    }

    /** Returns whether a further request can follow the current one. Called once, before its response begins. */
    boolean canContinueAfter(RequestHead request) {
        pipelinedRequests = hasPipelinedRequest() ? pipelinedRequests + 1 : 0;
        // A client that expects a 100 may or may not send its body, so the start of the next request is unknown.
        boolean bodyIsOpen = decoder.isInBody()
                && (request.fields().contains(HttpHeaderNames.EXPECT) || request.length() > MAX_DISCARDED_BYTES);
        return !closing
                && !bodyIsOpen
                && pipelinedRequests < MAX_PIPELINED_REQUESTS
                && !server.connections().isStopping();
    }

    /** Ends the current exchange, and continues when its last bytes have left. */
    void completed(@Nullable ByteBuf response, boolean keepAlive) {
        exchange = null;
        closing |= !keepAlive;
        ChannelFuture sent =
                response == null ? channel.pipeline().newSucceededFuture() : channel.writeAndFlush(response);
        sending = !sent.isDone();
        if (sending) {
            sent.addListener(_ -> {
                sending = false;
                advance();
            });
        }
        advance();
    }

    SocketChannel channel() {
        return channel;
    }

    boolean usesTls() {
        return tls != null;
    }

    boolean isLimited() {
        return socketBytes > 0;
    }

    /** Sets the size of the socket's send buffer, which the system then no longer adapts. */
    void resizeSocket(int bytes) {
        if (socketBytes != bytes && channel.isActive()) {
            socketBytes = bytes;
            channel.config().setSendBufferSize(bytes);
        }
    }

    /** Tries to write although the system has not reported the socket as writable. Netty has no other call for it. */
    void probe() {
        ((AbstractNioChannel.NioUnsafe) channel.unsafe()).forceFlush();
    }

    /** Completes when the socket is writable. */
    ChannelFuture whenWritable() {
        // The write must bypass TLS. Only a closed connection has no handlers.
        ChannelHandlerContext first = channel.pipeline().firstContext();
        return (first == null ? channel : first).writeAndFlush(SocketWrite.whenWritable());
    }
}
