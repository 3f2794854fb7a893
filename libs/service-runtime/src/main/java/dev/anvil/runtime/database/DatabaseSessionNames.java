package dev.anvil.runtime.database;

/** The values of {@code application_name} in {@code pg_stat_activity}. */
public final class DatabaseSessionNames {
    public static final String REQUESTS = "anvil-metadata";

    /** Each metadata service has one such session in each of its databases. */
    public static final String HEALTH_CHECK = "anvil-metadata-pulse";

    private DatabaseSessionNames() {}
}
