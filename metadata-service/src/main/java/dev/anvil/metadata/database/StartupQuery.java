package dev.anvil.metadata.database;

import dev.anvil.runtime.log.StartupWaitLog;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * Runs idempotent queries while beans are created, when a failure would end the service. The pool waits for a
 * connection then, but a failover can also end a session that is already open.
 */
public final class StartupQuery {
    private StartupQuery() {}

    public static <T> T get(InstantSource clock, Supplier<T> query) {
        return new StartupWaitLog("PostgreSQL", clock)
                .await(query, DatabaseOutageClassifier::caused, DatabaseWait::reason);
    }

    public static void run(InstantSource clock, Runnable query) {
        boolean _ = get(clock, () -> {
            query.run();
            return true;
        });
    }
}
