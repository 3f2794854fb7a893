package dev.anvil.metadata.database;

import java.util.Optional;

/** Replaces the configured URLs while the service runs. Only {@code anvil up} has such a bean. */
@FunctionalInterface
public interface MovedDatabaseUrls {
    MovedDatabaseUrls NONE = _ -> Optional.empty();

    /** Returns the URL for new connections, or empty for the configured one. */
    Optional<String> of(Schema schema);
}
