package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The background tasks of a node and of its PostgreSQL are monitored like those of the services. */
@RunsIn(Level.CI)
@ExtendWith(SharedInstance.class)
class NodeTasksIT {
    private static final List<String> TASKS = List.of(
            "admin-key",
            "backup",
            "database-move",
            "elastic-heap",
            "heap-dumps",
            "output-files",
            "postgres-disk-space");

    @Test
    void tasksAreInTheStatusAndInTheMetrics(Instance up) {
        await().untilAsserted(() -> {
            String metrics = metrics(up);
            for (String metric : List.of("failing", "run_age_seconds", "runs_total", "stuck")) {
                TASKS.forEach(task -> assertThat(metrics)
                        .contains("anvil_background_task_" + metric + "{service=\"node\",task=\"" + task + "\"}"));
            }
        });

        String status = up.anvil("status", "--verbose").output();

        TASKS.forEach(task -> assertThat(status).containsPattern(task + " +node +(every|running for|listening|off)"));
        assertThat(status).containsPattern("upkeep +metadata ").doesNotContainPattern("upkeep +node ");
    }

    private static String metrics(Instance up) throws IOException {
        try (InputStream body = URI.create(up.value("ANVIL_MANAGEMENT") + "/actuator/prometheus")
                .toURL()
                .openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
