package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import dev.anvil.runtime.socket.BoundedConnectionSet;
import io.netty.channel.Channel;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Computes TLS handshakes, so that clients that start many of them cannot occupy the threads that serve all
 * connections. The addresses take turns, so a flood delays only the handshakes of its own address. Each connection has
 * at most one task, and the limits of connections therefore bound the queue.
 */
final class HandshakeThreads {
    private final ThreadPoolExecutor pool;
    private final AddressQueue<Runnable> waiting = new AddressQueue<>();
    private int running;

    HandshakeThreads(String name, int threads) {
        pool = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name(name).factory());
        pool.allowCoreThreadTimeOut(true);
    }

    /** Tasks of closed connections leave the queue. */
    Executor of(Channel client) {
        String address = BoundedConnectionSet.networkOf(client.remoteAddress());
        return task -> {
            if (HandshakeSizeLimiter.isEstablished(client)) {
                // A renegotiation of TLS 1.2 would escape the limits on the number and the size of handshakes.
                UnverifiedConnectionLimiter.closeAtOnce(client);
                return;
            }
            add(address, task);
            client.closeFuture().addListener(_ -> remove(address, task));
        };
    }

    synchronized void add(String address, Runnable task) {
        waiting.add(address, task);
        if (running < pool.getMaximumPoolSize()) {
            running++;
            pool.execute(this::runAll);
        }
    }

    private synchronized void remove(String address, Runnable task) {
        waiting.remove(address, task);
    }

    /** Netty's tasks report their failures to their connections. */
    private void runAll() {
        for (Runnable task = next(); task != null; task = next()) {
            task.run();
        }
    }

    private synchronized @Nullable Runnable next() {
        if (waiting.isEmpty()) {
            running--;
            return null;
        }
        return waiting.removeNext();
    }
}
