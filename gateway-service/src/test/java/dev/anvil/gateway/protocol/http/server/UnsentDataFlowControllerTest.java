package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.security.admission.MinRate;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Stream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnsentDataFlowControllerTest {
    private static final Duration MAX_BLOCKED = Duration.ofSeconds(10);
    /** Sufficient for one waiting response. The second one aborts the first. */
    private static final int MAX_BYTES = 20_000;

    private final AtomicLong nanos = new AtomicLong();
    private final Http2ConnectionHandler http2 = new Http2ConnectionHandlerBuilder()
            .server(true)
            .frameListener(new Http2FrameAdapter())
            .build();
    private final UnsentDataFlowController controller = new UnsentDataFlowController(
            http2, new SlowResponseAborter(new MinRate(1, Duration.ofHours(1)), MAX_BYTES), MAX_BLOCKED, nanos::get);
    private EmbeddedChannel channel = new EmbeddedChannel();

    @BeforeEach
    void connect() {
        http2.connection().remote().flowController(controller);
        channel = new EmbeddedChannel(http2);
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @Test
    void busyConnectionLosesOnlyTheStalledStream() throws Http2Exception {
        controller.initialWindowSize(0);
        Http2Stream stalled = respond(1);
        blockFor(MAX_BLOCKED.dividedBy(2));
        setWritable(true);
        blockFor(MAX_BLOCKED.dividedBy(2));
        Http2Stream read = respond(3);
        channel.runPendingTasks();
        assertThat(stalled.state()).isEqualTo(Http2Stream.State.CLOSED);

        setWritable(true);
        controller.incrementWindowSize(read, 1_000);
        controller.writePendingBytes();
        assertThat(controller.hasFlowControlled(read)).isFalse();
        assertThat(read.state()).isEqualTo(Http2Stream.State.HALF_CLOSED_REMOTE);
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void connectionThatIsNeverReadIsClosed() throws Http2Exception {
        controller.initialWindowSize(0);
        respond(1);
        blockFor(MAX_BLOCKED);
        respond(3);
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isFalse();
    }

    private Http2Stream respond(int id) throws Http2Exception {
        Http2Stream stream = http2.connection().remote().createStream(id, true);
        ChannelHandlerContext context = channel.pipeline().context(http2);
        http2.encoder()
                .writeHeaders(context, id, new DefaultHttp2Headers().status("200"), 0, false, context.newPromise());
        http2.encoder().writeData(context, id, Unpooled.wrappedBuffer(new byte[100]), 0, false, context.newPromise());
        return stream;
    }

    private void blockFor(Duration time) {
        setWritable(false);
        nanos.addAndGet(time.toNanos());
    }

    private void setWritable(boolean writable) {
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, writable);
        // Handlers are informed by a task.
        channel.runPendingTasks();
    }
}
