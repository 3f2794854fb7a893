package dev.anvil.gateway.memory;

import dev.anvil.gateway.security.accesslog.RecentRequest;
import dev.anvil.gateway.security.accesslog.RecentRequestRecorder;
import dev.anvil.gateway.security.auth.Caller;
import org.jspecify.annotations.Nullable;

/** Keeps the last request that was denied. */
public final class KeptRequests implements RecentRequestRecorder {
    private volatile @Nullable RecentRequest denied;

    @Override
    public boolean accepts(int status, @Nullable Caller caller, String client) {
        return status == 403;
    }

    @Override
    public void add(RecentRequest request) {
        denied = request;
    }

    public @Nullable RecentRequest lastDenied() {
        return denied;
    }
}
