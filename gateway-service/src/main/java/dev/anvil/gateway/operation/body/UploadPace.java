package dev.anvil.gateway.operation.body;

/** Lets an upload wait for a slow client without its permit. */
public interface UploadPace {
    /** For bodies that keep their permit. */
    UploadPace NONE = new UploadPace() {
        @Override
        public boolean isUnderMemoryPressure() {
            return false;
        }

        @Override
        public void allowParking(long heldBytes) {}
    };

    /** Returns whether the upload should use small buffers. The answer does not change during a request. */
    boolean isUnderMemoryPressure();

    /**
     * Throws {@code SlowDown} if the body is large and there is no spare capacity for another slow upload.
     *
     * @param heldBytes the memory that the reader keeps while it waits for the body
     */
    void allowParking(long heldBytes);
}
