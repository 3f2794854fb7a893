package dev.anvil.gateway.backend.sharedcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedisReplyLimiterTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new RedisReplyLimiter());

    @Test
    void repliesPassInAnyPiecesAndWithAnyContent() {
        channel.writeOutbound(List.of("GET", "EVAL"), "PING");
        receive("$-1|*2|$10|*9999999||:1|+PONG|");
        assertThat(channel.isOpen()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*2000000000|", "$2000000000|", "*1000|*1000|", "%2000000000|", "*-2|", "+OK|+OK|"})
    void hostileReplyEndsTheConnection(String reply) {
        channel.writeOutbound("EVAL");
        assertThatThrownBy(() -> receive(reply)).hasMessageContaining("reply of Redis");
        assertThat(channel.isOpen()).isFalse();
    }

    private void receive(String reply) {
        reply.replace("|", "\r\n")
                .chars()
                .forEach(next -> channel.writeInbound(Unpooled.buffer(1).writeByte(next)));
    }
}
