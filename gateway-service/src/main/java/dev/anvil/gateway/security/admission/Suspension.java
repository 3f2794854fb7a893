package dev.anvil.gateway.security.admission;

/** Lets a request wait for events without its permit in the {@link Admission}. Only its own thread calls this. */
public interface Suspension {
    /** For requests that have no permit. */
    Suspension NONE = new Suspension() {
        @Override
        public void suspend(WatcherLimits limits) {}

        @Override
        public void resume() {}
    };

    /**
     * Releases the permit. From the first call to its end, the request counts as a watcher. Throws {@code SlowDown} if
     * there are too many.
     */
    void suspend(WatcherLimits limits);

    /** Waits for a permit again, like a new request. */
    void resume();

    /**
     * Makes an endless HTTP response end as soon as its client closes the connection, or only its own side of it. A
     * gRPC call needs no listener, because its context is cancelled.
     */
    default void endWithClient(Runnable listener) {}
}
