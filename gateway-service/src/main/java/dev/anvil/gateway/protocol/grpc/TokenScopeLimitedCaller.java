package dev.anvil.gateway.protocol.grpc;

import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.AppPolicy;
import java.lang.ref.WeakReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A caller with only the permissions of the scopes of its token. The parsed policies can be several hundred times as
 * large as the token, and an open call has memory only for its headers. So they are parsed when they are needed, and
 * reused until the next garbage collection.
 */
final class TokenScopeLimitedCaller {
    private final Caller.App app;
    private final List<AppPolicy> scopes;
    private final AccessKeyResolver keys;
    private volatile WeakReference<Caller.@Nullable App> parsed = new WeakReference<>(null);

    TokenScopeLimitedCaller(Caller.App app, List<AppPolicy> scopes, AccessKeyResolver keys) {
        this.app = app;
        this.scopes = List.copyOf(scopes);
        this.keys = keys;
    }

    Caller.App get() {
        Caller.App scoped = parsed.get();
        if (scoped == null) {
            scoped = keys.withScopes(app, scopes);
            parsed = new WeakReference<>(scoped);
        }
        return scoped;
    }
}
