package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import io.netty.channel.Channel;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Computes TLS handshakes, so that clients that start many of them cannot occupy the threads that serve all
 * connections. Handshakes that find no place in the queue fail.
 */
final class HandshakeThreads {
    private final ThreadPoolExecutor pool;

    HandshakeThreads(String name, int threads, int maxHandshakes) {
        pool = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(2 * maxHandshakes),
                Thread.ofPlatform().daemon().name(name).factory());
        pool.allowCoreThreadTimeOut(true);
    }

    /** Tasks of displaced connections leave the queue, so that they do not take the places of other connections. */
    Executor of(Channel client) {
        return task -> {
            if (HandshakeSizeLimiter.isEstablished(client)) {
                // A renegotiation of TLS 1.2 would escape the limits on the number and the size of handshakes.
                UnverifiedConnectionLimiter.closeAtOnce(client);
                return;
            }
            pool.execute(task);
            client.closeFuture().addListener(_ -> pool.remove(task));
        };
    }
}
