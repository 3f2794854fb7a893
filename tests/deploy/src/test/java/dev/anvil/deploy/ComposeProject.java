package dev.anvil.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts one of the compose files with some changes. Closing it removes its containers and volumes. */
final class ComposeProject implements AutoCloseable {
    private final String name;
    private final List<String> command;
    private final Map<String, String> environment;

    /** @param changes the texts to replace in the file, with their replacements */
    ComposeProject(String name, Path folder, String file, Map<String, String> changes, Map<String, String> environment)
            throws IOException {
        this.name = name;
        this.environment = environment;
        String text = DeployFolder.read(DeployFolder.root().resolve("compose").resolve(file));
        for (var change : changes.entrySet()) {
            if (!text.contains(change.getKey())) {
                throw new AssertionError(file + " has no '" + change.getKey() + "'");
            }
            text = text.replace(change.getKey(), change.getValue());
        }
        Files.writeString(
                folder.resolve(file),
                text.replaceAll(
                        "image: (?:\\S+/)?(postgres|redis|haproxy|caddy):\\S+", "image: localhost/anvil-test/$1"));
        for (String mounted : List.of("haproxy.cfg", "Caddyfile", "postgres.sql")) {
            Files.copy(DeployFolder.root().resolve("compose").resolve(mounted), folder.resolve(mounted));
        }
        this.command =
                List.of("docker-compose", "-p", name, "-f", folder.resolve(file).toString());
    }

    ComposeProject up(String... more) throws IOException, InterruptedException {
        try (HealthRounds _ = HealthRounds.among(name)) {
            run(Stream.concat(Stream.of("up", "-d"), Arrays.stream(more)).toArray(String[]::new));
        }
        return this;
    }

    String run(String... arguments) throws IOException, InterruptedException {
        return Commands.run(
                environment,
                Stream.concat(command.stream(), Arrays.stream(arguments)).toArray(String[]::new));
    }

    long containers(String service) throws IOException, InterruptedException {
        return run("ps", "-q", service)
                .lines()
                .filter(line -> line.matches("[0-9a-f]{12,}"))
                .count();
    }

    String logs() {
        try {
            return run("logs", "--tail", "30");
        } catch (IOException e) {
            return "no logs: " + e;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "no logs: interrupted";
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        run("down", "-v");
    }

    @Override
    public String toString() {
        return name;
    }
}
