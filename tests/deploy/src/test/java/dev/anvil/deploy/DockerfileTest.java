package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks without a build that the Dockerfile can find its files. ImagesIT builds the images. */
@RunsIn(Level.CI)
class DockerfileTest {
    private static final Path PROJECT = DeployFolder.root().resolveSibling(".");
    /** Files that are copied from the project and not from an earlier stage. */
    private static final Pattern COPIED =
            Pattern.compile("^COPY (?:--chmod=\\d+ )?(?!--from)(\\S+) \\S+$", Pattern.MULTILINE);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gateway-service",
                "metadata-service",
                "storage-node-service",
                "membership-service",
                "gc-worker-service",
                "console-service"
            })
    void buildContextContainsAllCopiedFiles(String service) throws IOException {
        List<String> copied = copiedFor(service);
        assertThat(copied)
                .hasSizeGreaterThan(1)
                .allSatisfy(file -> assertThat(isSent(file))
                        .as("%s, by .dockerignore", file)
                        .isTrue());
    }

    @Test
    void buildContextContainsOnlyNeededFiles() throws IOException {
        assertThat(isSent("README.md")).isFalse();
        assertThat(isSent("gateway-service/target/classes")).isFalse();
        assertThat(isSent("target/release/anvil-0.1.0-linux-x86_64.tar.gz")).isFalse();
    }

    private static List<String> copiedFor(String service) throws IOException {
        return COPIED.matcher(Files.readString(DeployFolder.root().resolve("images/Dockerfile")))
                .results()
                .map(copy -> copy.group(1)
                        .replace("${SERVICE}", service)
                        .replace("${RELEASE}", "target/release/anvil-0.1.0-linux-x86_64"))
                .toList();
    }

    /** The last matching line of .dockerignore decides. */
    private static boolean isSent(String file) throws IOException {
        boolean sent = true;
        for (String line : Files.readAllLines(PROJECT.resolve(".dockerignore"))) {
            String pattern = line.startsWith("!") ? line.substring(1) : line;
            boolean fits = pattern.equals("*")
                    || FileSystems.getDefault()
                            .getPathMatcher("glob:" + pattern)
                            .matches(Path.of(file));
            if (!line.startsWith("#") && fits) {
                sent = line.startsWith("!");
            }
        }
        return sent;
    }
}
