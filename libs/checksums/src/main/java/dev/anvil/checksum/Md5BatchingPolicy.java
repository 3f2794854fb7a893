package dev.anvil.checksum;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the next update of a message may wait to be batched with others. One thread computes the message's
 * digest; any thread may stop the batching.
 */
final class Md5BatchingPolicy {
    private volatile boolean immediate = true;
    private volatile @Nullable Thread owner;

    boolean isImmediate() {
        return immediate;
    }

    void allowBatching() {
        immediate = false;
    }

    void stopBatching() {
        immediate = true;
        LockSupport.unpark(owner);
    }

    /** Sets the thread to unpark when batching stops. */
    void setOwner(@Nullable Thread newOwner) {
        owner = newOwner;
    }
}
