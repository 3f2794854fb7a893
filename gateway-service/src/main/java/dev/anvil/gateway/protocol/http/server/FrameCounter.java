package dev.anvil.gateway.protocol.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Counts the frames that a client of HTTP/2 sends, by following their lengths. A frame listener would miss those that
 * Netty ignores or refuses.
 */
final class FrameCounter extends ChannelInboundHandlerAdapter {
    private static final int PREFACE_BYTES = 24;
    private static final int LENGTH_BYTES = 3;
    private static final int REST_OF_HEAD_BYTES = 6;

    private int skippedBytes = PREFACE_BYTES;
    private int length;
    private int lengthBytes;
    private int frames;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        int index = bytes.readerIndex() + skippedBytes;
        while (index < bytes.writerIndex()) {
            length = length << 8 | bytes.getUnsignedByte(index++);
            if (++lengthBytes == LENGTH_BYTES) {
                frames++;
                index += REST_OF_HEAD_BYTES + length;
                length = 0;
                lengthBytes = 0;
            }
        }
        skippedBytes = index - bytes.writerIndex();
        context.fireChannelRead(message);
    }

    /** Returns how many frames have begun since the last call. */
    int take() {
        int count = frames;
        frames = 0;
        return count;
    }
}
