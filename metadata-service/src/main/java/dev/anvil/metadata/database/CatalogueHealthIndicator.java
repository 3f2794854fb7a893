package dev.anvil.metadata.database;

import dev.anvil.metadata.v1.DatabaseState;
import java.util.LinkedHashSet;
import java.util.Set;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Reports UP while the database that objects depend on is reachable. The state of the other database is only a detail
 * of the report.
 * The readiness group in the YAML of the service refers to it by name. */
@Component
final class CatalogueHealthIndicator implements HealthIndicator {
    private final DatabaseHealth databases;
    private final DatabaseSpaceGuard space;

    CatalogueHealthIndicator(DatabaseHealth databases, DatabaseSpaceGuard space) {
        this.databases = databases;
        this.space = space;
    }

    @Override
    public Health health() {
        Health.Builder health = new Health.Builder().up();
        Set<String> warnings = new LinkedHashSet<>();
        for (DatabaseState state : databases.check()) {
            String name = state.getName();
            health.withDetail(name, state.getAnswers() ? "answers" : "not reachable");
            if (!state.getAnswers()) {
                warnings.add(
                        state.getWhyNoPrimary().isEmpty()
                                ? "the " + name + " database is not reachable: " + consequence(state)
                                : "requests are rejected, because " + state.getWhyNoPrimary());
            }
            if (!state.getAnswers() && state.getNeeded()) {
                health.outOfService();
            }
        }
        if (space.isFull()) {
            warnings.add("the file system of the databases is nearly full: objects can be read and deleted, but"
                    + " nothing can be added");
        }
        if (!warnings.isEmpty()) {
            // Shown by `anvil status`.
            health.withDetail("warning", String.join("; ", warnings));
        }
        return health.build();
    }

    private static String consequence(DatabaseState state) {
        return state.getNeeded()
                ? "requests are rejected until it is available again"
                : "objects can be read and written, but buckets, tenants and users cannot be changed, and background tasks wait";
    }
}
