package dev.anvil.gateway.backend.sharedcache;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.util.Collection;

/**
 * Checks the replies of Redis (<a href="https://redis.io/docs/latest/develop/reference/protocol-spec/">RESP2</a>) before
 * the client sees them. The client would allocate any announced size, and collect replies that it has not asked for.
 */
final class RedisReplyLimiter extends ChannelDuplexHandler {
    private static final int MAX_REPLY_BYTES = 4 << 20;
    private static final int MAX_LINE_BYTES = 4 << 10;

    /** What an element of an array counts, so that a reply has about a thousand at most. */
    private static final int ELEMENT_BYTES = MAX_LINE_BYTES;

    private final StringBuilder line = new StringBuilder();
    private long unansweredCommands;
    private long missingElements;
    private long missingStringBytes;
    private long replyBytes;
    private boolean refused;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        unansweredCommands += message instanceof Collection<?> commands ? commands.size() : 1;
        var _ = context.write(message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            require(!refused);
            check(bytes.duplicate());
        } catch (IOException | NumberFormatException e) {
            refused = true;
            bytes.release();
            var _ = context.fireExceptionCaught(e).close();
            return;
        }
        context.fireChannelRead(bytes);
    }

    private void check(ByteBuf bytes) throws IOException {
        while (bytes.isReadable()) {
            if (missingStringBytes > 0) {
                int skipped = (int) Math.min(missingStringBytes, bytes.readableBytes());
                bytes.skipBytes(skipped);
                missingStringBytes -= skipped;
                continue;
            }
            char next = (char) bytes.readUnsignedByte();
            if (next == '\n') {
                checkElement(line.toString());
                line.setLength(0);
            } else {
                require(line.append(next).length() <= MAX_LINE_BYTES);
            }
        }
    }

    private void checkElement(String header) throws IOException {
        require(header.endsWith("\r") && "+-:$*".indexOf(header.charAt(0)) >= 0);
        if (missingElements == 0) {
            require(unansweredCommands-- > 0);
            replyBytes = 0;
        } else {
            missingElements--;
        }
        char type = header.charAt(0);
        if ((type == '$' || type == '*') && !header.substring(1).equals("-1\r")) {
            require(Character.isDigit(header.charAt(1)));
            long length = Integer.parseInt(header, 1, header.length() - 1, 10);
            if (type == '$') {
                missingStringBytes = length + "\r\n".length();
                replyBytes += length;
            } else {
                missingElements += length;
                replyBytes += length * ELEMENT_BYTES;
            }
            require(replyBytes <= MAX_REPLY_BYTES);
        }
    }

    private static void require(boolean condition) throws IOException {
        if (!condition) {
            throw new IOException("a reply of Redis is too long, malformed or unexpected");
        }
    }
}
