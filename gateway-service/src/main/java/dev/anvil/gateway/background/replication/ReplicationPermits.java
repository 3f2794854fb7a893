package dev.anvil.gateway.background.replication;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.metadata.v1.LeaseVersionsRequest;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc.ReplicationCatalogueBlockingStub;
import dev.anvil.metadata.v1.UnreplicatedVersion;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Limits the concurrent copies to each store, so that one that is slow or does not answer cannot occupy the threads of
 * the others. This is the <a href="https://learn.microsoft.com/azure/architecture/patterns/bulkhead">bulkhead
 * pattern</a>. One thread leases versions, and any thread releases them.
 */
final class ReplicationPermits {
    /** The number of stores that can use all their permits at the same time. */
    static final int MAX_BUSY_STORES = 8;

    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final Duration POLL_WHILE_BUSY = Duration.ofSeconds(1);

    private final ReplicationCatalogueBlockingStub queue;
    private final int permitsPerStore;
    private final Map<String, Integer> usedByEndpoint = new HashMap<>();

    /** The last lease that left out these stores found nothing, so it is not repeated before the next poll. */
    private Set<String> onlyStoresWithWork = Set.of();

    private long nextPollNanos;

    ReplicationPermits(ReplicationCatalogueBlockingStub queue, int permitsPerStore) {
        this.queue = queue;
        this.permitsPerStore = permitsPerStore;
    }

    /** Leases versions for the stores that have free permits. The caller releases each of them. */
    List<UnreplicatedVersion> lease(int limit, Duration lease, boolean mayWait) {
        Set<String> busy;
        int free;
        synchronized (this) {
            try {
                awaitPollOrFreePermit();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return List.of();
            }
            busy = busyEndpoints();
            // All leased versions may be for the same store.
            free = usedByEndpoint.values().stream()
                    .mapToInt(used -> permitsPerStore - used)
                    .filter(permits -> permits > 0)
                    .min()
                    .orElse(permitsPerStore);
        }
        // During a wait in the queue, a store that becomes free would still be left out.
        Duration wait = mayWait && busy.isEmpty() ? WAIT : Duration.ZERO;
        LeaseVersionsRequest request = LeaseVersionsRequest.newBuilder()
                .setLimit(Math.min(limit, free))
                .addAllBusyEndpoints(busy)
                .setLeaseSeconds((int) lease.toSeconds())
                .setWaitMillis((int) wait.toMillis())
                .build();
        List<UnreplicatedVersion> leased =
                callOnce(queue, wait, stub -> stub.leaseVersions(request)).getVersionsList();
        synchronized (this) {
            leased.forEach(version -> usedByEndpoint.merge(version.getEndpoint(), 1, Integer::sum));
            if (leased.isEmpty() && !busy.isEmpty()) {
                onlyStoresWithWork = busy;
                nextPollNanos = System.nanoTime() + POLL_WHILE_BUSY.toNanos();
            }
        }
        return leased;
    }

    synchronized void release(UnreplicatedVersion version) {
        usedByEndpoint.computeIfPresent(version.getEndpoint(), (_, used) -> used == 1 ? null : used - 1);
        if (!onlyStoresWithWork.contains(version.getEndpoint())) {
            onlyStoresWithWork = Set.of();
        }
        notifyAll();
    }

    private synchronized void awaitPollOrFreePermit() throws InterruptedException {
        while (!onlyStoresWithWork.isEmpty()
                && onlyStoresWithWork.equals(busyEndpoints())
                && nextPollNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, nextPollNanos - System.nanoTime());
        }
    }

    private Set<String> busyEndpoints() {
        return usedByEndpoint.entrySet().stream()
                .filter(used -> used.getValue() >= permitsPerStore)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
