package dev.anvil.storage.engine.disk;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Syncs of one file. The kernel reports lost pages to a single caller only, so the failure is remembered and reported
 * to all later callers.
 */
final class StickyFailureFsync {
    private @Nullable IOException failure;

    interface Sync {
        void run() throws IOException;
    }

    synchronized void run(Sync sync) throws IOException {
        if (failure != null) {
            throw new IOException("an earlier sync has failed", failure);
        }
        try {
            sync.run();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }
}
