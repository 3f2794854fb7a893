package dev.anvil.gateway.security.admission;

/** Lets a request wait for events without its place in the {@link Admission}. Only its own thread calls this. */
public interface Suspension {
    /** For requests that have no place. */
    Suspension NONE = new Suspension() {
        @Override
        public void suspend(WatcherLimits limits) {}

        @Override
        public void resume() {}
    };

    /**
     * Releases the place. From the first call to its end, the request counts as a watcher. Throws {@code SlowDown} if
     * there are too many.
     */
    void suspend(WatcherLimits limits);

    /** Waits for a place again, like a new request. */
    void resume();
}
