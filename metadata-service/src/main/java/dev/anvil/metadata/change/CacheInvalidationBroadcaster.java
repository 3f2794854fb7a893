package dev.anvil.metadata.change;

import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.runtime.failure.RefusalReason;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Distributes changes to the watchers that are connected to this replica. */
@GlobalComponent
public final class CacheInvalidationBroadcaster {
    static final int MAX_WATCHERS = 1_000;

    private final Set<PendingInvalidationQueue> queues = ConcurrentHashMap.newKeySet();

    public void subscribe(PendingInvalidationQueue queue) {
        if (queues.size() >= MAX_WATCHERS) {
            throw RefusalReason.LIMIT_EXCEEDED.failure(
                    "this replica has the maximum of " + MAX_WATCHERS + " subscribers to changes: use another one");
        }
        queues.add(queue);
    }

    public void unsubscribe(PendingInvalidationQueue queue) {
        queues.remove(queue);
    }

    void broadcast(CacheInvalidation change) {
        queues.forEach(queue -> queue.add(change));
    }
}
