package dev.anvil.gateway.protocol.grpc;

import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.ShortPolicy;
import java.lang.ref.WeakReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A caller with only the permissions of the scopes of its token. The parsed policies can be several hundred times as
 * large as the token, and an open call has memory only for its headers. So they are parsed when they are needed, and
 * reused until the next garbage collection.
 */
final class ScopedCaller {
    private final Caller.User user;
    private final List<ShortPolicy> scopes;
    private final AccessKeyResolver keys;
    private volatile WeakReference<Caller.@Nullable User> parsed = new WeakReference<>(null);

    ScopedCaller(Caller.User user, List<ShortPolicy> scopes, AccessKeyResolver keys) {
        this.user = user;
        this.scopes = List.copyOf(scopes);
        this.keys = keys;
    }

    Caller.User get() {
        Caller.User scoped = parsed.get();
        if (scoped == null) {
            scoped = keys.withScopes(user, scopes);
            parsed = new WeakReference<>(scoped);
        }
        return scoped;
    }
}
