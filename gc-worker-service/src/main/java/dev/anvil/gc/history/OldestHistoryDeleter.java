package dev.anvil.gc.history;

/** Deletes history in the catalogue before its retention ends. */
@FunctionalInterface
public interface OldestHistoryDeleter {
    /**
     * The result of one call.
     *
     * @param bytes the size of the objects whose shards will be deleted
     * @param exhausted whether no history remains that could be deleted
     */
    record Dropped(long bytes, boolean exhausted) {}

    /** Returns after some seconds, and may have deleted less. */
    Dropped dropOldest(long bytes);
}
