package dev.anvil.libp2p.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/** A message with a length prefix. */
public final class FrameEncoder {
    private FrameEncoder() {}

    public static ByteBuf of(ByteBufAllocator allocator, byte[] body) {
        ByteBuf length = allocator.buffer(Long.BYTES);
        Varint.write(length, body.length);
        return allocator.compositeBuffer(2).addComponents(true, length, Unpooled.wrappedBuffer(body));
    }

    public static ByteBuf ofLine(ByteBufAllocator allocator, String line) {
        return of(allocator, (line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
