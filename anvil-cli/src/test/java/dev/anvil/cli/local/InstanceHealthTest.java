package dev.anvil.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.finding.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InstanceHealthTest {
    @Test
    void showsTheStatesAndWarningsOfTheProcess() {
        InstanceHealth health = InstanceHealth.parse(
                """
                {"components":{"ping":{"status":"UP"},"services":{"details":{"gc-worker":"UP","metadata":"UP",\
                "metadata.warning":"the global database does not answer: tasks wait","storage-node":"OUT_OF_SERVICE"},\
                "status":"DOWN"}},"status":"DOWN"}""", "# TYPE anvil_coder gauge\nanvil_coder{coder=\"ISA-L\",service=\"gateway\"} 1.0\n");
        assertThat(health.services())
                .isEqualTo(Map.of("gc-worker", "up", "metadata", "up", "storage-node", "out of service"));
        assertThat(health.warnings()).isEqualTo(List.of("the global database does not answer: tasks wait"));
        assertThat(health.coder()).isEqualTo("ISA-L");
    }

    @Test
    void listsBackgroundTasksAndWarnsOfThoseThatFail() {
        InstanceHealth health = InstanceHealth.parse("""
                {"components":{"backgroundTasks":{"details":{"events":"fails: refused by \\"x\\"",\
                "warning":"the background task events fails: refused by \\"x\\""}},\
                "services":{"details":{"metadata":"UP",\
                "metadata.backgroundTasks.warning":"the background task upkeep fails: {no connection}",\
                "storage-node":"DOWN","backgroundTasks":{\
                "gateway":{"events":"fails: refused by \\"x\\"","warning":"the background task events fails"},\
                "metadata":{"outbox-relay":"every 1.0 s"}}}}}}""", "");
        assertThat(health.tasks())
                .isEqualTo(List.of(
                        new InstanceStatus.BackgroundTaskStatus("gateway", "events", "fails: refused by \"x\""),
                        new InstanceStatus.BackgroundTaskStatus("metadata", "outbox-relay", "every 1.0 s")));
        assertThat(health.warnings())
                .isEqualTo(List.of(
                        "the background task events fails: refused by \"x\"",
                        "the background task upkeep fails: {no connection}"));
        assertThat(health.services()).isEqualTo(Map.of("metadata", "up", "storage-node", "down"));
    }

    @Test
    void listsTheMemoryForClients() {
        InstanceHealth health = InstanceHealth.parse("", """
                # TYPE anvil_memory_account_limit_bytes gauge
                anvil_memory_account_limit_bytes{account="buckets",area="heap",service="gateway"} 1.3421772E7
                anvil_memory_account_limit_bytes{account="read-buffers",area="direct",service="storage-node"} 1024.0
                # TYPE anvil_memory_account_used_bytes gauge
                anvil_memory_account_used_bytes{account="buckets",area="heap",service="gateway"} 2048.0
                anvil_memory_account_used_bytes{account="read-buffers",area="direct",service="storage-node"} 0.0
                """);
        assertThat(health.memory())
                .isEqualTo(List.of(
                        new InstanceStatus.Memory("buckets", "heap", 2048, 13_421_772),
                        new InstanceStatus.Memory("read-buffers", "direct", 0, 1024)));
    }

    @Test
    void aPortThatDoesNotAnswerIsAProblem() {
        InstanceHealth health = InstanceHealth.fetch("http://127.0.0.1:1", Duration.ofSeconds(4));
        assertThat(health.coder()).isEqualTo("unknown");
        assertThat(health.failure().filter(Finding::isProblem).orElseThrow().text())
                .contains("The management port does not answer", "127.0.0.1:1");
        assertThat(InstanceHealth.fetch("", Duration.ofSeconds(4)).failure()).isEmpty();
    }
}
