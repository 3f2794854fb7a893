package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.gateway.security.admission.MinRate;
import io.netty.channel.DefaultEventLoop;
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
        return responses.newResponse(loop, () -> ended.add(name));
    }

    @Test
    void slowestResponseIsAbortedIfAllHaveTooMuchData() throws InterruptedException {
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
