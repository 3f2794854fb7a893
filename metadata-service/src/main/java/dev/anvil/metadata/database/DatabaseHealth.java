package dev.anvil.metadata.database;

import dev.anvil.metadata.v1.DatabaseState;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reports whether the databases are reachable. Objects depend on the regional database, or on the global one if there
 * is no other: a region continues to serve its objects while the global database is not available.
 */
public final class DatabaseHealth {
    private final Map<Schema, FailFastDataSource> databases;

    DatabaseHealth(Map<Schema, FailFastDataSource> databases) {
        this.databases = Map.copyOf(databases);
    }

    public List<DatabaseState> check() {
        Schema required = databases.containsKey(Schema.REGIONAL) ? Schema.REGIONAL : Schema.GLOBAL;
        return databases.entrySet().stream()
                .map(database -> DatabaseState.newBuilder()
                        .setName(database.getKey().name().toLowerCase(Locale.ROOT))
                        .setAnswers(database.getValue().isReachable())
                        .setNeeded(database.getKey() == required)
                        .setWhyNoPrimary(database.getValue().whyNoPrimary())
                        .build())
                .toList();
    }
}
