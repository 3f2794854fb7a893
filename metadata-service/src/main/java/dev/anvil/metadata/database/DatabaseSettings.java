package dev.anvil.metadata.database;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Addresses and time limits of the databases.
 *
 * @param globalUrl {@code GLOBAL_DATABASE_URL}; empty if this process does not serve the global catalogue
 * @param regionalUrl {@code REGIONAL_DATABASE_URL}; empty if this process does not serve a region's catalogue
 * @param folder the data of PostgreSQL, if {@code anvil up} runs it; empty otherwise
 * @param poolSize connections per database; further callers wait for one
 * @param connectionTimeout how long a caller waits for a connection
 * @param statementTimeout limit for one statement
 * @param lockTimeout how long a statement waits for a lock
 * @param healthCheckTimeout how long the health check may take; after that the database counts as not reachable
 */
@ConfigurationProperties("anvil.database")
record DatabaseSettings(
        @DefaultValue("") String globalUrl,
        @DefaultValue("") String regionalUrl,
        @DefaultValue("") String folder,
        @DefaultValue("16") int poolSize,
        @DefaultValue("2s") Duration connectionTimeout,
        @DefaultValue("15s") Duration statementTimeout,
        @DefaultValue("5s") Duration lockTimeout,
        @DefaultValue("3s") Duration healthCheckTimeout) {
    private static final int MAX_POOL_SIZE = 256;

    /** Not done in the constructor: Spring would report its exception as a binding error and hide this message. */
    void validate() {
        if (globalUrl.isBlank() && regionalUrl.isBlank()) {
            throw new InvalidSettingException(
                    "GLOBAL_DATABASE_URL",
                    "not set, like REGIONAL_DATABASE_URL",
                    "set at least one of them, as postgres://USER:PASSWORD@HOST:PORT/DATABASE");
        }
        if (globalUrl.equals(regionalUrl)) {
            throw new InvalidSettingException(
                    "REGIONAL_DATABASE_URL",
                    "identical to GLOBAL_DATABASE_URL",
                    "create a database of its own for the region; both may live on one server");
        }
        throwIf(
                poolSize < 2 || poolSize > MAX_POOL_SIZE,
                "ANVIL_DATABASE_POOL_SIZE",
                poolSize,
                "choose a number from 2 to " + MAX_POOL_SIZE);
    }

    @Override
    public String toString() {
        return "DatabaseSettings[hidden]";
    }
}
