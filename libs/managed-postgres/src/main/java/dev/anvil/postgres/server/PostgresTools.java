package dev.anvil.postgres.server;

import dev.anvil.model.DurableFile;
import dev.anvil.model.EphemeralMode;
import dev.anvil.nativecode.Sandbox;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Runs the programs of PostgreSQL. They refuse to run as root, so root runs them in a user namespace with an
 * unprivileged user; the files still belong to root.
 */
public final class PostgresTools {
    private static final List<String> USER_NAMESPACE = List.of("unshare", "--user");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration SYNC_TIMEOUT = Duration.ofHours(1);

    /** What the programs need besides their own folder. {@code pg_ctl} starts the server through a shell. */
    private static final List<Path> SYSTEM_FILES = Stream.of(
                    "/lib",
                    "/lib64",
                    "/usr/lib",
                    "/usr/lib64",
                    "/usr/share/zoneinfo",
                    "/etc/ld.so.cache",
                    "/etc/passwd",
                    "/dev/urandom",
                    "/bin/sh")
            .map(Path::of)
            .toList();

    /** The other variables of this process can be secrets. */
    private static final Set<String> SANDBOX_VARIABLES = Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE", "TZ");

    private final PostgresFolder folder;
    private final Path home;
    private final List<String> prefix;
    private final Map<String, String> variables;

    /** The words that start a server in its sandbox; empty if it has none. */
    private final List<String> sandbox;

    private PostgresTools(
            PostgresFolder folder,
            Path home,
            List<String> prefix,
            Map<String, String> variables,
            List<String> sandbox) {
        this.folder = folder;
        this.home = home;
        this.prefix = prefix;
        this.variables = variables;
        this.sandbox = sandbox;
    }

    public static PostgresTools of(PostgresFolder folder, Map<String, String> environment)
            throws IOException, InterruptedException {
        Path home = PostgresBinaries.of(environment).unpacked();
        boolean root = "root".equals(System.getProperty("user.name"));
        PostgresTools tools = new PostgresTools(folder, home, root ? USER_NAMESPACE : List.of(), Map.of(), List.of());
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

    /** Returns the tools for a standby, which finds the password of its primary in the environment. */
    public PostgresTools forStandby(PostgresFolder standby, String password) {
        return new PostgresTools(standby, home, prefix, Map.of("PGPASSWORD", password), List.of());
    }

    /**
     * Returns the tools for data from a drive, which can contain any code. If the kernel has a {@link Sandbox}, the
     * server can then change only its data and its log.
     *
     * @param ports those of the server and its primary; empty if it listens only in {@code sockets}
     */
    public PostgresTools sandboxed(List<Integer> ports, Optional<Path> sockets) throws IOException {
        Sandbox limits = new Sandbox(
                Stream.concat(SYSTEM_FILES.stream(), Stream.of(home)).toList(),
                Stream.concat(Stream.of(folder.data(), folder.log(), Path.of("/dev/null")), sockets.stream())
                        .toList(),
                ports);
        return Sandbox.isAvailable()
                ? new PostgresTools(
                        folder,
                        home,
                        prefix,
                        variables,
                        limits.command(folder.log().resolveSibling("sandbox")))
                : this;
    }

    public boolean has(String program) {
        return find(program).isPresent();
    }

    /** Packages have all programs. A build from source lacks pg_rewind, which may be installed beside its cache. */
    private Optional<Path> find(String program) {
        return Stream.of(home, home.resolveSibling("tools/postgresql-" + PostgresBinaries.MAJOR))
                .map(root -> root.resolve("bin").resolve(program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    public PostgresFolder folder() {
        return folder;
    }

    /** @param settings as {@code NAME=VALUE} without spaces; they override those in the files */
    public void start(Duration limit, String... settings) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("start", "-l", folder.log().toString()));
        Stream.of(settings).forEach(setting -> command.addAll(List.of("-o", "-c " + setting)));
        try {
            control(limit, command.toArray(String[]::new));
        } catch (IOException | InterruptedException e) {
            // Ctrl-C ends pg_ctl, but not the server that it has started.
            folder.process().ifPresent(PostgresTools::kill);
            throw e;
        }
    }

    void reload() throws IOException, InterruptedException {
        control(TIMEOUT, "reload");
    }

    /**
     * Stops the server, if there is one, and removes the file that would prevent a new one from starting. The server
     * may be that of an instance that was killed, so the caller must hold the lock of the data folder.
     *
     * @return the id of the process that was stopped
     */
    public Optional<Long> stop() throws IOException, InterruptedException {
        Optional<ProcessHandle> server = folder.process();
        if (server.isPresent()) {
            try {
                control(TIMEOUT, "stop", "-m", "fast");
            } catch (IOException _) {
                // The server did not stop in time. The next start recovers from the write-ahead log.
                kill(server.get());
            }
            if (!awaitEnd(server.get(), TIMEOUT)) {
                throw new IOException(
                        "PostgreSQL does not stop: process " + server.get().pid());
            }
        }
        if (Files.exists(folder.processFile())) {
            Files.deleteIfExists(folder.processFile());
        }
        return server.map(ProcessHandle::pid);
    }

    public static void kill(ProcessHandle server) {
        List<ProcessHandle> children = server.descendants().toList();
        server.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** Returns whether the process has ended within the limit. */
    public static boolean awaitEnd(ProcessHandle process, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        // An ended process has no command. It counts as alive until its parent collects it, which is not this process.
        while (process.info().commandLine().isPresent()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return true;
    }

    /** Makes the unfinished data durable, and replaces the data of the server by it. */
    public void finishData() throws IOException, InterruptedException {
        if (!EphemeralMode.isEnabled()) {
            run(
                    SYNC_TIMEOUT,
                    "",
                    "initdb",
                    "--sync-only",
                    "-D",
                    folder.unfinished().toString());
        }
        folder.deleteData();
        DurableFile.move(folder.unfinished(), folder.data());
        DurableFile.syncName(folder.root());
    }

    /** Executes each line as a transaction of the superuser, without syncs, in data on which no server runs. */
    void execute(Path data, String database, String statements) throws IOException, InterruptedException {
        run(
                TIMEOUT.multipliedBy(2),
                statements,
                "postgres",
                "--single",
                // A password of 256 random bits needs no stretching, and a failover opens dozens of sessions.
                "--scram_iterations=1",
                "--exit_on_error=on",
                "--log_min_error_statement=panic",
                "-F",
                "-D",
                data.toString(),
                database);
    }

    /** Executes a command of {@code pg_ctl}, and waits until it has taken effect. */
    void control(Duration limit, String... command) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of(
                "-D",
                folder.data().toString(),
                "-w",
                "-t",
                String.valueOf(Duration.ofDays(30).toSeconds())));
        // A replay updates this file as it advances.
        File controlFile = folder.data().resolve("global/pg_control").toFile();
        run(limit, controlFile::lastModified, "", "pg_ctl", arguments.toArray(String[]::new));
    }

    /** Runs a program to its end. Its output is written to the log, and the end of it is included in the exception. */
    void run(Duration limit, String input, String program, String... arguments)
            throws IOException, InterruptedException {
        run(limit, () -> 0, input, program, arguments);
    }

    /** @param progress the limit begins anew if this value has changed within it */
    void run(Duration limit, LongSupplier progress, String input, String program, String... arguments)
            throws IOException, InterruptedException {
        Path log = folder.log();
        List<String> command = new ArrayList<>(prefix);
        boolean confined = !sandbox.isEmpty() && arguments[0].equals("start");
        if (confined) {
            command.addAll(sandbox);
        }
        command.add(find(program)
                .orElseThrow(() -> new IOException(program + " is missing in " + home))
                .toString());
        command.addAll(List.of(arguments));
        long before = Files.exists(log) ? Files.size(log) : 0;
        ProcessBuilder builder = new ProcessBuilder(command);
        if (confined) {
            builder.environment().keySet().retainAll(SANDBOX_VARIABLES);
        }
        builder.environment().putAll(variables);
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        try (var stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        }
        boolean finished = false;
        try {
            long seen;
            do {
                seen = progress.getAsLong();
                finished = process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
            } while (!finished && progress.getAsLong() != seen);
        } finally {
            if (!finished) {
                // Otherwise a server whose start was interrupted could appear later, without supervision.
                kill(process.toHandle());
            }
        }
        if (!finished) {
            throw new IOException(
                    "PostgreSQL's " + program + " did not finish within " + limit.toSeconds() + " s, see " + log);
        }
        if (process.exitValue() != 0) {
            throw new IOException("PostgreSQL's " + program + " failed (" + lastLine(log, before) + "), see " + log);
        }
    }

    /** Prefers the last fatal error of the server, after which {@code pg_ctl} only refers to the log. */
    private static String lastLine(Path log, long from) throws IOException {
        byte[] all = Files.readAllBytes(log);
        // The log may have been rotated.
        int start = from <= all.length ? (int) from : 0;
        return new String(all, start, all.length - start, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank())
                .reduce((earlier, later) -> isFatal(earlier) && !isFatal(later) ? earlier : later)
                .orElse("no output")
                .strip();
    }

    private static boolean isFatal(String line) {
        return line.contains("FATAL:") || line.contains("PANIC:");
    }
}
