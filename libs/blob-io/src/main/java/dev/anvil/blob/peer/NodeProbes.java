package dev.anvil.blob.peer;

import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Tells a silent node from a silent drive. Membership does not notice when only the link between two nodes is cut,
 * because their heartbeats pass through a third one. Thread-safe.
 */
final class NodeProbes {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Map<HostPort, CompletableFuture<Void>> running = new ConcurrentHashMap<>();
    private final Set<HostPort> silent = ConcurrentHashMap.newKeySet();

    /** Repeats the check until it returns false, unless that is happening for this node already. */
    CompletableFuture<Void> probe(HostPort node, BooleanSupplier isSilent) {
        return running.computeIfAbsent(node, _ -> {
            CompletableFuture<Void> answered = new CompletableFuture<>();
            Thread.startVirtualThread(() -> repeat(node, isSilent, answered));
            return answered;
        });
    }

    private void repeat(HostPort node, BooleanSupplier isSilent, CompletableFuture<Void> answered) {
        try {
            while (isSilent.getAsBoolean()) {
                silent.add(node);
                LockSupport.parkNanos(INTERVAL.toNanos());
            }
        } finally {
            silent.remove(node);
            answered.complete(null);
            // All writes that wait for one slow drive ask, so the answer stays valid for a moment.
            LockSupport.parkNanos(INTERVAL.toNanos());
            running.remove(node);
        }
    }

    boolean isSilent(HostPort node) {
        return silent.contains(node);
    }
}
