package dev.anvil.blob;

/** A running read of one shard. Units are sent only as requested, which limits the memory. */
public interface ShardRead {
    /** Requests more units. */
    void request(int units);

    /** Cancels the read. A call to the listener that is already running may still complete. */
    void cancel();

    /** Is called from any thread, one call at a time, and must not block. */
    interface Listener {
        /** Receives the next verified unit. The listener owns its buffer. */
        void onUnit(FetchedUnit unit);

        /** The shard sends no more units. Not called after the last unit. */
        void onFailure(ShardException failure);
    }
}
