package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Builds the image of all services from {@code target/release} and runs it in place of MinIO's, with a read-only file
 * system and without privileges. Requires podman, buildah and a base image, and is disabled by default:
 * {@code -Danvil.images=true}. BASE, BUILD_OPTIONS and PODMAN_OPTIONS can be set in the environment.
 */
@EnabledIfSystemProperty(named = "anvil.images", matches = "true")
class ImagesIT {
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final String IMAGE = "localhost/anvil:it";
    private static final String CONTAINER = "anvil-images-it";
    private static final String NETWORK = "anvil-images-it";

    @BeforeAll
    static void buildImage() throws Exception {
        Commands.run(
                Map.of("TOOL", "buildah", "ONLY", "anvil"),
                DeployFolder.root().resolve("images/build").toString(),
                "localhost/anvil",
                "it");
    }

    @Test
    void imageReplacesMinioWithoutPrivileges() throws Exception {
        // With AOTMode=on, the JVM refuses to start without a valid cache.
        assertThat(podman(
                        "run",
                        "--rm",
                        "--entrypoint=java",
                        IMAGE,
                        "@/app/jvm-options",
                        "-XX:AOTCache=/app/service.aot",
                        "-XX:AOTMode=on",
                        "-jar",
                        "/app/service.jar",
                        "--version"))
                .contains("anvil ");
        podman("rm", "-f", "-v", CONTAINER);
        podman(
                "run",
                "-d",
                "--name",
                CONTAINER,
                "--net=none",
                "--init",
                "--read-only",
                "--tmpfs=/tmp",
                "--cap-drop=ALL",
                "--security-opt=no-new-privileges",
                "--volume=/data",
                "--env=MINIO_ROOT_USER=minioadmin",
                "--env=MINIO_ROOT_PASSWORD=minio-secret",
                "--env=MINIO_DEFAULT_BUCKETS=photos",
                IMAGE,
                "server",
                "/data",
                "--console-address",
                ":9001");
        try {
            awaitStart(CONTAINER);
            assertThat(inContainer("id -u").strip()).isEqualTo("10001");
            assertThat(inContainer("cat /data/anvil.env"))
                    .contains("AWS_ACCESS_KEY_ID=minioadmin", "AWS_SECRET_ACCESS_KEY=minio-secret");
            inContainer("mc ready local && echo hello | anvil object put - photos/hello");
            assertThat(inContainer("anvil object get photos/hello -")).contains("hello");
            // Without systemd podman does not execute health checks.
            podman("healthcheck", "run", CONTAINER);
        } finally {
            podman("rm", "-f", "-v", CONTAINER);
        }
    }

    /** The commands of docs/operations/scaling.md. The addresses of the containers stand for those of their hosts. */
    @Test
    void containerJoinsAnotherOne() throws Exception {
        podman("network", "create", "--subnet=10.91.8.0/24", NETWORK);
        try {
            node(1, "-d", "--env=ANVIL_NETWORK=10.91.8.11", IMAGE);
            awaitStart(nodeName(1));
            exec(nodeName(1), "anvil bucket create photos && echo hello | anvil object put - photos/hello");
            String token = exec(nodeName(1), "anvil admin nodes invite | sed -n 's/^ *anvil join //p'")
                    .strip();

            node(2, "--rm", IMAGE, "join", token, "--network", "10.91.8.12", "--no-start");
            node(2, "-d", IMAGE);
            awaitStart(nodeName(2));

            assertThat(exec(nodeName(2), "anvil object get photos/hello -")).contains("hello");
            assertThat(exec(nodeName(1), "anvil admin nodes list")).contains("10.91.8.11:50051", "10.91.8.12:50051");
        } finally {
            podman("rm", "-f", nodeName(1), nodeName(2));
            podman("volume", "rm", "-f", nodeName(1), nodeName(2));
            podman("network", "rm", "-f", NETWORK);
        }
    }

    private static String nodeName(int number) {
        return CONTAINER + "-" + number;
    }

    private static void node(int number, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "run",
                "--name=" + nodeName(number),
                "--net=" + NETWORK,
                "--ip=10.91.8.1" + number,
                "--init",
                "--volume=" + nodeName(number) + ":/data"));
        command.addAll(Arrays.asList(arguments));
        podman(command.toArray(String[]::new));
    }

    private static void awaitStart(String container) throws IOException, InterruptedException {
        Commands.await(
                START_LIMIT,
                () -> logs(container),
                () -> exec(container, "[ ! -e /data/anvil.env ] || echo ready").contains("ready"));
    }

    private static String exec(String container, String command) throws IOException, InterruptedException {
        return podman("exec", container, "sh", "-c", command);
    }

    private static String inContainer(String command) throws IOException, InterruptedException {
        return exec(CONTAINER, command);
    }

    private static String logs(String container) {
        try {
            return podman("logs", container);
        } catch (Exception e) {
            return "no logs: " + e;
        }
    }

    private static String podman(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("podman"));
        String options = System.getenv().getOrDefault("PODMAN_OPTIONS", "");
        if (!options.isBlank()) {
            command.addAll(List.of(options.strip().split("\\s+")));
        }
        command.addAll(Arrays.asList(arguments));
        return Commands.run(command.toArray(String[]::new));
    }
}
