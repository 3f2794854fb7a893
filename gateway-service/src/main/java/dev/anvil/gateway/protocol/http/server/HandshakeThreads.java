package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import dev.anvil.runtime.socket.BoundedConnectionSet;
import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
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
    private final SequencedMap<String, SequencedSet<Runnable>> waiting = new LinkedHashMap<>();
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
        waiting.computeIfAbsent(address, _ -> new LinkedHashSet<>()).add(task);
        if (running < pool.getMaximumPoolSize()) {
            running++;
            pool.execute(this::runAll);
        }
    }

    private synchronized void remove(String address, Runnable task) {
        waiting.computeIfPresent(address, (_, tasks) -> tasks.remove(task) && tasks.isEmpty() ? null : tasks);
    }

    /** Netty's tasks report their failures to their connections. */
    private void runAll() {
        for (Runnable task = next(); task != null; task = next()) {
            task.run();
        }
    }

    private synchronized @Nullable Runnable next() {
        Map.Entry<String, SequencedSet<Runnable>> first = waiting.pollFirstEntry();
        if (first == null) {
            running--;
            return null;
        }
        Runnable task = first.getValue().removeFirst();
        if (!first.getValue().isEmpty()) {
            waiting.putLast(first.getKey(), first.getValue());
        }
        return task;
    }
}
