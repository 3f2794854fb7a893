package dev.anvil.gateway.security.accesslog;

import dev.anvil.gateway.security.auth.Caller;
import org.jspecify.annotations.Nullable;

/** Keeps requests for the page "Requests" of the console. A busy gateway keeps only some of them. */
public interface RecentRequestRecorder {
    /**
     * Returns whether there is space for such a request. It takes no lock.
     *
     * @param client the IP address
     */
    boolean accepts(int status, @Nullable Caller caller, String client);

    void add(RecentRequest request);
}
