package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameCounterTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 25, 1_000, 1_000_000})
    void countsFramesHoweverTheyAreSplitIntoReads(int readBytes) {
        ByteBuf sent = Unpooled.buffer().writeZero(24);
        for (int length : new int[] {0, 8, 70_000, 0, 1}) {
            sent.writeMedium(length).writeZero(6 + length);
        }
        FrameCounter counter = new FrameCounter();
        EmbeddedChannel channel = new EmbeddedChannel(counter);

        while (sent.isReadable()) {
            channel.writeInbound(sent.readSlice(Math.min(readBytes, sent.readableBytes())));
        }

        assertThat(counter.take()).isEqualTo(5);
        assertThat(counter.take()).isZero();
    }
}
