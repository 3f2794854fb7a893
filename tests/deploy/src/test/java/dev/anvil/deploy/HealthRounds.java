package dev.anvil.deploy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes the health checks of podman's containers. Podman relies on systemd for this, so without systemd no container
 * would become healthy.
 */
final class HealthRounds implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Path SYSTEMD = Path.of("/run/systemd/system");

    private final String project;
    private final @Nullable Thread thread;

    private HealthRounds(String project) {
        this.project = project;
        this.thread = isNeeded() ? Thread.ofVirtual().name("health").start(this::run) : null;
    }

    static HealthRounds among(String project) {
        return new HealthRounds(project);
    }

    private static boolean isNeeded() {
        return !Files.isDirectory(SYSTEMD);
    }

    private void run() {
        try {
            while (true) {
                for (String container : starting()) {
                    // Podman stores the result, and compose reads it.
                    int _ = new ProcessBuilder("podman", "healthcheck", "run", container)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor();
                }
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("no health check of " + project + " could be made", e);
        }
    }

    private List<String> starting() throws IOException, InterruptedException {
        Process list = new ProcessBuilder(
                        "podman",
                        "ps",
                        "-q",
                        "--filter",
                        "label=com.docker.compose.project=" + project,
                        "--filter",
                        "health=starting")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream nothing = list.getOutputStream()) {
            nothing.flush();
        }
        List<String> ids = new String(list.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8)
                .lines()
                .toList();
        list.waitFor();
        return ids;
    }

    @Override
    public void close() throws InterruptedException {
        if (thread != null) {
            thread.interrupt();
            thread.join();
        }
    }
}
