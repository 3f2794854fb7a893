package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.Admission;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An exchange on an {@link Http1Connection}. Without TLS, the socket takes the lent buffers directly. With TLS, they
 * are encrypted slice by slice, and the next slice follows when the socket has taken the previous one.
 */
final class Http1Exchange extends Exchange {
    private static final int SLICE_BYTES = 64 << 10;

    /** A smaller send buffer during a wait has the effect of {@code TCP_NOTSENT_LOWAT}, which Java does not offer. */
    private static final int DRAINING_SOCKET_BYTES = 64 << 10;

    /** The account of the connection does not see what waits in a {@link SocketWrite}. */
    private static final int MAX_UNCOUNTED_HEAD_BYTES = 2 << 10;

    private static final String CRLF = "\r\n";

    private final Http1Connection connection;

    /** The writes that wait for the client. */
    private int pendingWrites;

    private boolean keepAlive;
    private boolean failed;

    Http1Exchange(HttpServer server, Http1Connection connection, EventLoop loop, Peer peer, RequestHead request) {
        super(server, loop, peer, request, request.length() != 0);
        this.connection = connection;
    }

    @Override
    public boolean isLimited() {
        return super.isLimited() || connection.isLimited();
    }

    @Override
    public int unsentBytes() {
        return connection.usesTls() ? sliceBytes() : 0;
    }

    private int sliceBytes() {
        return isLimited() ? LIMITED_SLICE_BYTES : SLICE_BYTES;
    }

    @Override
    void countWaiting(long bytes) {
        // A connection has one request, so the limit of connections bounds them.
    }

    /** The rest of a body waits in the socket. */
    @Override
    long windowBytes() {
        return 0;
    }

    @Override
    long socketBytes() {
        return isLimited() ? 2L * Http1Connection.LIMITED_SOCKET_BYTES : Admission.MAX_SOCKET_BYTES;
    }

    @Override
    ByteBuffer[] frame(ByteBuffer[] bytes, long length) {
        if (!isChunked(Objects.requireNonNull(begun()))) {
            return bytes;
        }
        ByteBuffer[] chunk = new ByteBuffer[bytes.length + 2];
        chunk[0] = ByteBuffer.wrap(latin1(Long.toHexString(length) + CRLF));
        System.arraycopy(bytes, 0, chunk, 1, bytes.length);
        chunk[bytes.length + 1] = ByteBuffer.wrap(latin1(CRLF));
        return chunk;
    }

    private boolean isChunked(ResponseHead head) {
        return (head.length() == S3Response.UNKNOWN_LENGTH || head.trailer() != null)
                && hasBody(head)
                && !request().isHttp10();
    }

    private boolean hasBody(ResponseHead head) {
        return !request().isHead() && !head.isWithoutContent();
    }

    @Override
    void consumed(int bytes) {
        connection.resumeFor(this);
    }

    /** Has a reason phrase, without which boto3 and the AWS CLI take it for the final response. */
    @Override
    void writeContinue() {
        if (connection.isServing(this)) {
            var _ = connection.channel().writeAndFlush(buffer("HTTP/1.1 100 Continue\r\n\r\n", 0));
        }
    }

    @Override
    void attempt(@Nullable ResponseHead head) {
        if (isLimited()) {
            connection.resizeSocket(Http1Connection.LIMITED_SOCKET_BYTES);
        }
        if (head != null && loan.remaining() > 0) {
            writeBeforeContent(encode(head));
        } else if (head != null) {
            track(connection.channel().writeAndFlush(buffer(encode(head), 0)));
        } else if (pendingWrites > 0) {
            connection.probe();
        }
        pump();
    }

    /** A write of its own would cost a system call, and wake the client once more. */
    private void writeBeforeContent(String head) {
        if (connection.usesTls() || head.length() > MAX_UNCOUNTED_HEAD_BYTES) {
            // It is flushed with the first content, whose write also reports a failure.
            var _ = connection.channel().write(buffer(head, 0));
        } else {
            track(connection.channel().writeAndFlush(new SocketWrite(ByteBuffer.wrap(latin1(head)), loan)));
        }
    }

    private void pump() {
        while (pendingWrites == 0 && !failed) {
            Object next = connection.usesTls()
                    ? loan.copyNext(ClientBuffers.HEAP, sliceBytes())
                    : loan.remaining() > 0 ? new SocketWrite(loan) : null;
            if (next == null) {
                loan.drained();
                return;
            }
            track(connection.channel().writeAndFlush(next));
        }
    }

    private void track(ChannelFuture write) {
        if (write.isDone()) {
            check(write);
            return;
        }
        pendingWrites++;
        write.addListener(_ -> {
            pendingWrites--;
            check(write);
            pump();
        });
    }

    private void check(ChannelFuture write) {
        if (!write.isSuccess()) {
            failed = true;
            loan.fail(ClientDisconnectedException::new);
        }
    }

    @Override
    void reportWhenDrained() {
        if (isLimited()) {
            connection.resizeSocket(DRAINING_SOCKET_BYTES);
        }
        if (pendingWrites == 0 && connection.channel().isActive()) {
            track(connection.whenWritable());
        }
        pump();
    }

    @Override
    void complete(@Nullable WholeResponse response) {
        if (!connection.isServing(this)) {
            return;
        }
        if (connection.isLimited()) {
            connection.resizeSocket(Http1Connection.LIMITED_SOCKET_BYTES);
        }
        ByteBuf bytes = response == null ? null : encode(response);
        connection.completed(bytes, keepAlive);
    }

    @Override
    void reset() {
        if (connection.isServing(this)) {
            ClientConnections.closeNow(connection.channel());
        }
    }

    private ByteBuf encode(WholeResponse response) {
        ResponseHead head = response.head();
        int length = 0;
        for (byte[] part : response.body()) {
            length += part.length;
        }
        String before = encode(head);
        String after = "";
        if (isChunked(head)) {
            before += length == 0 ? "" : Integer.toHexString(length) + CRLF;
            StringBuilder end = new StringBuilder(length == 0 ? "" : CRLF).append("0" + CRLF);
            if (head.trailer() instanceof S3Response.Header trailer) {
                appendField(end, trailer.name(), trailer.value());
            }
            after = end + CRLF;
        }
        ByteBuf bytes = buffer(before, length + after.length());
        response.body().forEach(bytes::writeBytes);
        return bytes.writeBytes(latin1(after));
    }

    /** Also decides whether the connection is kept. */
    private String encode(ResponseHead head) {
        StringBuilder text = new StringBuilder(512)
                .append("HTTP/1.1 ")
                .append(head.status())
                .append(' ')
                .append(HttpResponseStatus.valueOf(head.status()).reasonPhrase())
                .append(CRLF);
        for (S3Response.Header header : head.headers()) {
            appendField(text, header.name(), header.value());
        }
        appendField(text, "Date", server.date());
        boolean hasEnd = isChunked(head) || head.length() != S3Response.UNKNOWN_LENGTH || !hasBody(head);
        if (isChunked(head)) {
            appendField(text, "Transfer-Encoding", "chunked");
        } else if (head.length() != S3Response.UNKNOWN_LENGTH && !head.isWithoutContent()) {
            appendField(text, "Content-Length", Long.toString(head.length()));
        }
        boolean asked = hasConnectionOption(HttpHeaderValues.KEEP_ALIVE);
        keepAlive = hasEnd
                && !head.last()
                && !isAborted()
                && (asked || !request().isHttp10())
                && !hasConnectionOption(HttpHeaderValues.CLOSE)
                && connection.canContinueAfter(request());
        if (!keepAlive) {
            appendField(text, "Connection", "close");
        } else if (asked) {
            appendField(text, "Connection", "keep-alive");
            appendField(text, "Keep-Alive", "timeout=" + ClientConnections.IDLE_TIMEOUT.toSeconds());
        }
        return text.append(CRLF).toString();
    }

    private boolean hasConnectionOption(AsciiString option) {
        return request().fields().containsValue(HttpHeaderNames.CONNECTION, option, true);
    }

    private static void appendField(StringBuilder text, String name, String value) {
        text.append(HeaderEncoding.toWire(name))
                .append(": ")
                .append(HeaderEncoding.toWire(value))
                .append(CRLF);
    }

    private static ByteBuf buffer(String text, int moreBytes) {
        return ClientBuffers.HEAP.heapBuffer(text.length() + moreBytes).writeBytes(latin1(text));
    }

    private static byte[] latin1(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
