package dev.anvil.standalone.postgres;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the programs of PostgreSQL. They refuse to run as root, so root runs them in a user namespace with an
 * unprivileged user; the files still belong to root.
 */
final class PostgresTools {
    private static final List<String> USER_NAMESPACE = List.of("unshare", "--user");

    private final PostgresFolder folder;
    private final Path home;
    private final List<String> prefix;

    private PostgresTools(PostgresFolder folder, Path home, List<String> prefix) {
        this.folder = folder;
        this.home = home;
        this.prefix = prefix;
    }

    static PostgresTools in(Path home, PostgresFolder folder) throws IOException, InterruptedException {
        boolean root = "root".equals(System.getProperty("user.name"));
        PostgresTools tools = new PostgresTools(folder, home, root ? USER_NAMESPACE : List.of());
        if (root && !canUseUserNamespaces()) {
            throw new InvalidSettingException(
                    "the user",
                    "root",
                    "PostgreSQL does not run as root, and this machine does not allow user namespaces: start anvil as another"
                            + " user, or set GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL to your own server");
        }
        return tools;
    }

    private static boolean canUseUserNamespaces() throws InterruptedException {
        List<String> command = new ArrayList<>(USER_NAMESPACE);
        command.add("true");
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    /** Executes a command of {@code pg_ctl}, and waits until it has taken effect. */
    void control(Duration limit, String... command) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("-D", folder.data().toString(), "-w", "-t", String.valueOf(limit.toSeconds())));
        run(limit, "", "pg_ctl", arguments.toArray(String[]::new));
    }

    /** Runs a program to its end. Its output is written to the log, and the end of it is included in the exception. */
    void run(Duration limit, String input, String program, String... arguments)
            throws IOException, InterruptedException {
        Path log = folder.log();
        List<String> command = new ArrayList<>(prefix);
        command.add(home.resolve("bin").resolve(program).toString());
        command.addAll(List.of(arguments));
        long before = Files.exists(log) ? Files.size(log) : 0;
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        try (var stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        }
        if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException(
                    "PostgreSQL's " + program + " did not finish within " + limit.toSeconds() + " s, see " + log);
        }
        if (process.exitValue() != 0) {
            throw new IOException("PostgreSQL's " + program + " failed (" + lastLine(log, before) + "), see " + log);
        }
    }

    private static String lastLine(Path log, long from) throws IOException {
        byte[] all = Files.readAllBytes(log);
        String message = new String(all, (int) from, all.length - (int) from, StandardCharsets.UTF_8);
        return message.lines()
                .filter(line -> !line.isBlank())
                .reduce((_, second) -> second)
                .orElse("no output")
                .strip();
    }
}
