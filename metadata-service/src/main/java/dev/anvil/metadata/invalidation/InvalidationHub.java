package dev.anvil.metadata.invalidation;

import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.runtime.failure.RefusalReason;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Distributes changes to the watchers that are connected to this replica. */
@GlobalComponent
public final class InvalidationHub {
    static final int MAX_WATCHERS = 1_000;

    private final Set<InvalidationQueue> queues = ConcurrentHashMap.newKeySet();

    public void subscribe(InvalidationQueue queue) {
        if (queues.size() >= MAX_WATCHERS) {
            throw RefusalReason.LIMIT_EXCEEDED.failure(
                    "this replica has the maximum of " + MAX_WATCHERS + " subscribers to changes: use another one");
        }
        queues.add(queue);
    }

    public void unsubscribe(InvalidationQueue queue) {
        queues.remove(queue);
    }

    void broadcast(CacheInvalidation invalidation) {
        queues.forEach(queue -> queue.add(invalidation));
    }
}
