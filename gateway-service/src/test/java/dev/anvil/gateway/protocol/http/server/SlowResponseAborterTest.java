package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.gateway.security.admission.MinRate;
import io.netty.channel.DefaultEventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SlowResponseAborterTest {
    private static final int MEBIBYTE = 1 << 20;

    private final DefaultEventLoop loop = new DefaultEventLoop();
    private final BlockingQueue<String> ended = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private SlowResponseAborter.Response response(SlowResponseAborter responses, String name) {
        return responses.newResponse(loop, null, () -> ended.add(name));
    }

    @Test
    void oldestResponseIsAbortedIfAllHaveTooMuchData() throws InterruptedException {
        SlowResponseAborter responses = new SlowResponseAborter(new MinRate(1, Duration.ofMinutes(1)), 4 * MEBIBYTE);
        SlowResponseAborter.Response unread = response(responses, "unread");
        unread.queued(MEBIBYTE);
        SlowResponseAborter.Response read = response(responses, "read");
        read.queued(2 * MEBIBYTE);
        read.sent(MEBIBYTE);
        read.queued(2 * MEBIBYTE);
        assertThat(ended.poll(10, TimeUnit.SECONDS)).isEqualTo("unread");
        unread.sent(MEBIBYTE);
        read.sent(3 * MEBIBYTE);
        // Nothing is left, so the next one has all the memory.
        response(responses, "next").queued(3 * MEBIBYTE);
        assertThat(ended).isEmpty();
    }

    @Test
    void floodOfTinyResponsesDisplacesOnlyThoseOfItsAddress() {
        SlowResponseAborter responses = new SlowResponseAborter(new MinRate(1, Duration.ofMinutes(1)), MEBIBYTE);
        responses
                .newResponse(
                        loop, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), () -> ended.add("honest"))
                .queued(1);
        for (int i = 0; i < 100_000; i++) {
            response(responses, "flood").queued(1);
        }

        await().until(() -> ended.size() > 100_000 - 64);
        assertThat(ended.contains("honest")).isFalse();
    }

    @Test
    void aLargeResponseDisplacesAsManyBytesAsItNeeds() {
        SlowResponseAborter responses = new SlowResponseAborter(new MinRate(1, Duration.ofMinutes(1)), 2 * MEBIBYTE);
        for (int i = 0; i < 64; i++) {
            response(responses, "small").queued(16 << 10);
        }

        response(responses, "large").queued(MEBIBYTE);

        await().until(() -> ended.size() >= 32 || ended.contains("large"));
    }

    @Test
    void responseIsAbortedIfItsClientReadsTooSlowly() throws InterruptedException {
        SlowResponseAborter responses = new SlowResponseAborter(new MinRate(1_000, Duration.ofMillis(50)), MEBIBYTE);
        SlowResponseAborter.Response complete = response(responses, "complete");
        complete.queued(10);
        complete.sent(10);
        response(responses, "stalled").queued(10);
        assertThat(List.of(ended.poll(10, TimeUnit.SECONDS))).containsExactly("stalled");
        assertThat(ended).doesNotContain("complete");
    }
}
