package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the README and of the tutorial. {@link JoinIT} runs the part that needs three machines. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class ReadmeIT {
    /** The shared instance was started by this command, but with free ports. */
    private static final String START = "./anvil up\n";

    /** The diagram, and the commands that need a container runtime or Kubernetes. */
    private static final Pattern NOT_RUN = Pattern.compile("flowchart|docker|helm");

    private final Instance instance;

    @TempDir
    private Path folder;

    ReadmeIT(Instance instance) {
        this.instance = instance;
    }

    @BeforeEach
    void imitateAClone() throws IOException {
        Files.createSymbolicLink(folder.resolve("anvil"), Path.of(Checkout.anvil()));
        Files.createSymbolicLink(folder.resolve("anvil-data"), instance.data());
    }

    @Test
    void readmeBringsADeletedFileBack() {
        assertThat(follow("README.md")).contains("Hello\n");
    }

    @Test
    void readmeStartsTheContainerAsItsGuideDoes() {
        assertThat(Document.read("docs/operations/containers.md").text())
                .contains(Document.read("README.md").script("docker run"));
    }

    @Test
    void tutorialCreatesTheFirstBucket() {
        assumeTrue(Tool.isInstalled("aws"), "the AWS CLI is not installed (apt-get install awscli)");
        assertThat(follow("docs/tutorial/first-bucket.md")).contains("4+2");
    }

    @Test
    void tutorialUndoesThreeMistakes() {
        assertThat(follow("docs/tutorial/undo.md")).contains("bread.txt", "soup.txt");
    }

    /**
     * Runs all commands of a page, and returns the output of the last block. A block of text is an excerpt from the
     * output of the commands before it, in which three dots mark an omission.
     */
    private String follow(String page) {
        Tool shell = new Tool(folder, Map.of("HOME", folder.toString(), "AWS_EC2_METADATA_DISABLED", "true"));
        String output = "";
        for (Document.Block block : Document.read(page).blocks()) {
            if (block.language().equals("text")) {
                assertThat(singleSpaced(output))
                        .containsSubsequence(
                                Stream.of(singleSpaced(block.code()).split("\\.{3}|\n"))
                                        .filter(part -> !part.isBlank())
                                        .toList());
            } else if (!block.code().equals(START)
                    && !NOT_RUN.matcher(block.code()).lookingAt()) {
                String script = block.code().replace("127.0.0.1:50051", instance.value("ANVIL_ENDPOINT"));
                output = shell.run("bash", "-euo", "pipefail", "-c", script)
                        .succeeded()
                        .output();
                System.out.println(script + output);
            }
        }
        return output;
    }

    /** The width of a column depends on the other rows of its table. */
    private static String singleSpaced(String text) {
        return text.replaceAll(" +", " ");
    }
}
