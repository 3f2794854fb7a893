package dev.anvil.runtime.channel;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.lang.ref.WeakReference;
import java.time.Duration;

/**
 * Limits how long a channel waits before it reconnects. gRPC's own backoff grows up to two minutes, which protects
 * servers with millions of clients; here it would keep a service unused after its return.
 *
 * <p>Uses one virtual thread per channel, until the channel is shut down or garbage collected.
 */
final class ReconnectBackoffLimiter implements Runnable {
    /** The interval while there is no connection. */
    static final Duration WITHOUT_CONNECTION = Duration.ofMillis(400);

    /** The interval while there is a connection, since another address of the same channel may be unavailable. */
    static final Duration WITH_CONNECTION = Duration.ofSeconds(5);

    private final WeakReference<ManagedChannel> channel;

    private ReconnectBackoffLimiter(ManagedChannel channel) {
        this.channel = new WeakReference<>(channel);
    }

    static ManagedChannel watch(ManagedChannel channel) {
        Thread.ofVirtual().name("reconnect").start(new ReconnectBackoffLimiter(channel));
        return channel;
    }

    @Override
    public void run() {
        try {
            Duration pause = WITHOUT_CONNECTION;
            while (true) {
                Thread.sleep(pause);
                ManagedChannel watched = channel.get();
                if (watched == null || watched.isShutdown()) {
                    return;
                }
                ConnectivityState state = watched.getState(false);
                if (state != ConnectivityState.IDLE) {
                    watched.resetConnectBackoff();
                }
                pause = state == ConnectivityState.READY ? WITH_CONNECTION : WITHOUT_CONNECTION;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
