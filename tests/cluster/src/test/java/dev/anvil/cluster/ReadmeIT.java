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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the README exactly as they are written. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class ReadmeIT {

    private static final String FIRST_BUCKET = "## First bucket";

    @TempDir
    Path folder;

    @Test
    void commandsForTheFirstBucketWork(Instance suite) throws IOException {
        assumeTrue(Tool.isInstalled("aws"), "the AWS CLI is not installed (apt-get install awscli)");
        Files.createSymbolicLink(folder.resolve("anvil"), Path.of(Checkout.anvil()));
        List<String> commands = Document.read("README.md").section(FIRST_BUCKET).code("bash");
        assertThat(commands).hasSizeGreaterThanOrEqualTo(2);
        Files.createSymbolicLink(folder.resolve("anvil-data"), suite.data());
        assertThat(suite.value("ANVIL_S3_ENDPOINT")).startsWith("http://");
        Tool shell = new Tool(folder, Map.of("HOME", folder.toString(), "AWS_EC2_METADATA_DISABLED", "true"));
        StringBuilder output = new StringBuilder();
        for (String block : commands) {
            output.append(shell.run("bash", "-euo", "pipefail", "-c", block)
                    .succeeded()
                    .output());
        }
        assertThat(output)
                .as("the bucket is created, the object is returned, and the status shows the scheme")
                .contains("make_bucket: first", "hello", "4+2");
    }
}
