package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the commands of the README that need a container runtime or Kubernetes. */
@RunsIn(Level.CI)
class ReadmeCommandsTest {
    private static final Document README = Document.read("README.md");

    @Test
    void containerIsStartedAsInItsGuide() {
        String command = README.script("docker run").strip();

        assertThat(Document.read("docs/operations/containers.md").command(command))
                .isEqualTo(command);
    }

    @Test
    void helmCommandsInstallTheServicesAndScaleTheGateways() {
        List<String> words = List.of(README.script("helm install").strip().split("\\s+"));
        String values = words.get(words.indexOf("--values") + 1);
        List<String> setting = List.of(words.get(words.indexOf("--set") + 1).split("=", 2));

        String rendered = Chart.helm()
                .template()
                .withName("anvil")
                .withKubeVersion("1.31.0")
                .withValuesFile(Checkout.root().resolve(values))
                .set(setting.getFirst(), setting.getLast())
                .call();

        assertThat(Chart.objects(rendered))
                .filteredOn(Deployment.class::isInstance)
                .map(Deployment.class::cast)
                .filteredOn(deployment -> deployment.getSpec().getReplicas() == Integer.parseInt(setting.getLast()))
                .map(deployment -> deployment.getMetadata().getName())
                .containsExactly("anvil-gateway");
    }
}
