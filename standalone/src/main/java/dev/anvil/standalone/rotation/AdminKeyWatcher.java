package dev.anvil.standalone.rotation;

import dev.anvil.gateway.backend.cache.InvalidationListener;
import dev.anvil.runtime.background.BackgroundTask;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** Notices that the key in {@code anvil.env} was replaced, for example in the console. It polls nothing. */
public final class AdminKeyWatcher implements InvalidationListener {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final BlockingQueue<Boolean> changed = new ArrayBlockingQueue<>(1);
    private volatile String keyId = "";

    public void watch(String accessKeyId) {
        keyId = accessKeyId;
    }

    /** Returns the task that runs the refresh after each change, until it succeeds. */
    public BackgroundTask task(Runnable refresh) {
        return new BackgroundTask("admin-key", () -> {
                    changed.take();
                    try {
                        refresh.run();
                    } catch (RuntimeException e) {
                        everythingChanged();
                        throw e;
                    }
                    return PAUSE;
                })
                .listening();
    }

    @Override
    public void credentialChanged(String clientId) {
        if (keyId.isEmpty() || keyId.equals(clientId)) {
            everythingChanged();
        }
    }

    @Override
    public void everythingChanged() {
        boolean _ = changed.offer(true);
    }
}
