package dev.anvil.standalone.service;

import dev.anvil.runtime.background.BackgroundTaskHealth;
import dev.anvil.runtime.background.BackgroundTaskRegistry;
import dev.anvil.standalone.meter.NodeTaskMetrics;
import dev.anvil.storage.drive.DrivesHealth;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.boot.health.contributor.HealthContributors;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.health.registry.HealthContributorRegistry;

/**
 * Includes the health of the other services in the process and the background tasks of all, so that one port reports
 * them.
 */
final class CombinedServicesHealth implements HealthIndicator {
    /** The name of the component in {@code /actuator/health}. */
    static final String NAME = "services";

    private static final String WARNING = "warning";
    private static final String BACKGROUND_TASKS = "backgroundTasks";

    private static final List<Status> WORST_FIRST =
            List.of(Status.DOWN, Status.OUT_OF_SERVICE, DrivesHealth.LOADING, Status.UP, Status.UNKNOWN);

    private final RunningServices services;
    private final Set<HostedService> siblings;

    /** @param siblings the services of the node except the one that reports this */
    CombinedServicesHealth(RunningServices services, Set<HostedService> siblings) {
        this.services = services;
        this.siblings = Set.copyOf(siblings);
    }

    @Override
    public Health health() {
        Health.Builder health = Health.up();
        for (HostedService sibling : siblings) {
            String name = sibling.label();
            Status status = services.find(sibling)
                    .map(running -> status(running, name, health))
                    .orElse(Status.OUT_OF_SERVICE);
            health.withDetail(name, status.getCode());
            if (!status.equals(Status.UP) && !status.equals(DrivesHealth.LOADING)) {
                health.down();
            }
        }
        Health nodeTasks = BackgroundTaskHealth.of(BackgroundTaskRegistry.outsideOfServices());
        Status _ = status(nodeTasks, NodeTaskMetrics.SERVICE + "." + BACKGROUND_TASKS, health);
        return health.withDetail(BACKGROUND_TASKS, backgroundTasks(nodeTasks)).build();
    }

    /** The state of each task by the name of its service. */
    private Map<String, Map<String, Object>> backgroundTasks(Health nodeTasks) {
        Map<String, Map<String, Object>> tasks = new TreeMap<>();
        tasks.put(NodeTaskMetrics.SERVICE, nodeTasks.getDetails());
        services.stream()
                .forEach(service -> tasks.put(
                        service.name(),
                        service.context()
                                .getBean(BackgroundTaskHealth.class)
                                .health()
                                .getDetails()));
        return tasks;
    }

    private static Status status(RunningService sibling, String name, Health.Builder health) {
        Status worst = Status.UP;
        for (HealthContributors.Entry entry : sibling.context().getBean(HealthContributorRegistry.class)) {
            worst = worse(worst, status(entry.contributor(), name + "." + entry.name(), health));
        }
        return worst;
    }

    private static Status status(HealthContributor contributor, String name, Health.Builder health) {
        return switch (contributor) {
            case HealthIndicator indicator -> status(indicator.health(), name, health);
            case CompositeHealthContributor composite ->
                composite.stream()
                        .map(entry -> status(entry.contributor(), name, health))
                        .reduce(Status.UP, CombinedServicesHealth::worse);
            default -> Status.UP;
        };
    }

    /** Warnings of a healthy service are repeated in the health of the process. */
    private static Status status(@Nullable Health found, String name, Health.Builder health) {
        if (found == null) {
            return Status.UNKNOWN;
        }
        Object warning = found.getDetails().get(WARNING);
        if (warning != null) {
            health.withDetail(name + "." + WARNING, warning);
        }
        return found.getStatus();
    }

    private static Status worse(Status first, Status second) {
        return WORST_FIRST.indexOf(second) < WORST_FIRST.indexOf(first) ? second : first;
    }
}
