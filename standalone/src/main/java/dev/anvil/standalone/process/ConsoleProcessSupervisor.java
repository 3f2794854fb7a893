package dev.anvil.standalone.process;

import dev.anvil.console.session.OneTimeSignInLink.Link;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.standalone.meter.ConsoleMetrics;
import dev.anvil.standalone.output.ParentProcessLogAppender;
import dev.anvil.standalone.service.RunningConsole;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.UpSettings;
import io.github.resilience4j.core.IntervalFunction;
import java.io.BufferedInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.AotDetector;

/**
 * Runs the web console in a process of its own, so that a page can exhaust only the memory of the console. The process
 * starts when a connection waits at its port. It ends when it is unused or this one ends, and is killed if it hangs.
 */
public final class ConsoleProcessSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleProcessSupervisor.class);

    /** Options that ANVIL_CONSOLE_JAVA_OPTS can override. */
    private static final List<String> JVM_OPTIONS = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Xms16m",
            "-Xmx128m",
            "-XX:MaxDirectMemorySize=32m",
            "-XX:+UseSerialGC",
            // Saves the memory of the second compiler. The console mainly passes bytes on.
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseCompactObjectHeaders",
            "-XX:+ExitOnOutOfMemoryError",
            // Maps the AOT cache at a fixed address, which saves 30 MB of relocated pages.
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0");

    private static final String USER_OPTIONS = "ANVIL_CONSOLE_JAVA_OPTS";

    /** A cache that was recorded for the console is beside the one of the instance. */
    private static final String AOT_CACHE_OPTION = "-XX:AOTCache=";

    private static final String AOT_CACHE = "console.aot";

    /** The variables that the console reads. All others may contain secrets of the other services. */
    private static final Pattern CONSOLE_VARIABLES =
            Pattern.compile("ANVIL_(CONSOLE_|IDENTITY_PROVIDERS|TRUSTED_PROXIES).*");

    private static final Pattern SYSTEM_VARIABLES =
            Pattern.compile("PATH|HOME|USER|LANG|LC_.*|TZ|TMPDIR|LD_LIBRARY_PATH|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS"
                    + "|ANVIL_LOG_LEVEL|RUST_LOG");

    /** Longer lines are cut, so that the console cannot fill the memory of this process. */
    private static final int MAX_LINE_BYTES = 64 << 10;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final IntervalFunction BACKOFF =
            IntervalFunction.ofExponentialBackoff(Duration.ofSeconds(1), 2, Duration.ofMinutes(1));

    /** Intervals are counted instead of seconds, because this process may have been suspended. */
    private static final int MAX_SILENT_INTERVALS = 4;

    private static final int MAX_SILENT_INTERVALS_AT_START = 150;

    private final List<String> command;
    private final Map<String, String> environment;
    private final ActivationSocket socket;
    private final ConsoleMetrics metrics;
    private final Thread thread;
    private final BackgroundTask hangCheck =
            BackgroundTask.every(ConsoleProcessCommand.METRICS_INTERVAL, "console-liveness", this::killIfSilent);
    private final AtomicInteger silentIntervals = new AtomicInteger();

    /** Whether the present process has reported that it answers. */
    private volatile boolean ready;

    private ConsoleProcessInput input;
    private @Nullable Process process;
    private boolean stopping;

    private ConsoleProcessSupervisor(
            List<String> command,
            Map<String, String> environment,
            ActivationSocket socket,
            ConsoleProcessInput input,
            ConsoleMetrics metrics) {
        this.command = List.copyOf(command);
        this.environment = Map.copyOf(environment);
        this.socket = socket;
        this.input = input;
        this.metrics = metrics;
        this.thread = Thread.ofPlatform().daemon().name("console").unstarted(this::run);
    }

    /**
     * Opens the port of the console.
     *
     * @param metrics receives the metrics of the console
     * @param link the sign-in link that will be printed
     */
    public static ConsoleProcessSupervisor start(
            UpSettings settings, Secrets secrets, SelfLauncher launcher, ConsoleMetrics metrics, Optional<Link> link)
            throws IOException {
        Map<String, String> environment = new HashMap<>(settings.environment());
        environment
                .keySet()
                .removeIf(name -> !CONSOLE_VARIABLES.matcher(name).matches()
                        && !SYSTEM_VARIABLES.matcher(name).matches());
        Map<String, String> variables = RunningConsole.variables(settings, secrets, environment);
        List<String> command = new ArrayList<>(SelfLauncher.inOwnSession());
        command.addAll(launcher.command(
                jvmOptions(environment.getOrDefault(USER_OPTIONS, "")), List.of(ConsoleProcessCommand.NAME)));
        ActivationSocket socket = ActivationSocket.listen(settings.console().orElseThrow());
        ConsoleProcessSupervisor console = new ConsoleProcessSupervisor(
                command, environment, socket, new ConsoleProcessInput(variables, link), metrics);
        console.thread.start();
        console.hangCheck.start();
        return console;
    }

    private static List<String> jvmOptions(String userOptions) {
        List<String> options = new ArrayList<>(JVM_OPTIONS);
        if (AotDetector.useGeneratedArtifacts()) {
            options.add("-D" + AotDetector.AOT_ENABLED + "=true");
        }
        SelfLauncher.ownJvmOptions().stream()
                .filter(option -> option.startsWith(AOT_CACHE_OPTION))
                .map(option ->
                        Path.of(option.substring(AOT_CACHE_OPTION.length())).resolveSibling(AOT_CACHE))
                .filter(Files::exists)
                .forEach(cache -> options.addAll(List.of(AOT_CACHE_OPTION + cache, "-Xlog:aot=off")));
        Arrays.stream(userOptions.split("\\s+"))
                .filter(option -> !option.isEmpty())
                .forEach(options::add);
        return options;
    }

    /** Ends the process if the key of its sessions has changed. */
    public synchronized void follow(UpSettings settings, Secrets secrets) {
        Map<String, String> variables = new HashMap<>(input.variables());
        variables.putAll(RunningConsole.variables(settings, secrets, environment));
        if (!variables.equals(input.variables())) {
            input = new ConsoleProcessInput(variables, Optional.empty());
            LOG.info("The console has a new key for its sessions");
            if (process != null) {
                process.toHandle().destroyForcibly();
                process = null;
            }
        }
    }

    private void run() {
        int failures = 0;
        try {
            while (true) {
                Optional<String> failure = runOnce();
                if (isStopping()) {
                    return;
                }
                // Only failed starts make the pause longer, so that browsers cannot keep the console stopped.
                if (ready) {
                    ready = false;
                    failures = 0;
                }
                if (failure.isPresent()) {
                    Duration pause = Duration.ofMillis(BACKOFF.apply(++failures));
                    LOG.error(
                            "The process of the console ended ({}). A request can start it again in {} s;"
                                    + " all other services run",
                            failure.get(),
                            pause.toSeconds());
                    Thread.sleep(pause);
                }
            }
        } catch (InterruptedException _) {
            // The instance stops.
        }
    }

    /** Waits for a connection and runs one process. Returns how it failed, or nothing after an intended end. */
    private Optional<String> runOnce() throws InterruptedException {
        try {
            socket.awaitConnection();
            Process started = launch();
            if (started == null) {
                return Optional.empty();
            }
            byte[] buffer = new byte[MAX_LINE_BYTES];
            try (InputStream output = new BufferedInputStream(started.getInputStream())) {
                for (String line = readLine(output, buffer); line != null; line = readLine(output, buffer)) {
                    handle(line);
                }
            }
            metrics.clear();
            int exitCode = started.waitFor();
            if (isDismissed()) {
                return Optional.empty();
            }
            if (!ready) {
                socket.rejectWaiting();
            } else if (exitCode == 0) {
                LOG.info("The console is unused and has stopped until its next request");
                return Optional.empty();
            }
            return Optional.of("exit code " + exitCode);
        } catch (IOException | RuntimeException e) {
            abandonProcess();
            return Optional.of(FailureMessage.of(e));
        }
    }

    /** Browsers would otherwise wait for a process that could not start, or whose output is no longer read. */
    private synchronized void abandonProcess() {
        if (stopping) {
            return;
        }
        if (process != null) {
            process.destroyForcibly();
        }
        try {
            socket.rejectWaiting();
        } catch (IOException e) {
            LOG.warn("Cannot close the connections that wait for the console: {}", FailureMessage.of(e));
        }
    }

    private synchronized @Nullable Process launch() throws IOException {
        if (stopping) {
            return null;
        }
        Process started = socket.start(command, environment);
        process = started;
        silentIntervals.set(0);
        sendInput(started);
        return started;
    }

    /** Only the first process gets the link, because a later one could not know whether it was used. */
    private void sendInput(Process started) {
        ConsoleProcessInput sent = new ConsoleProcessInput(
                input.variables(), input.link().filter(link -> Instant.now().isBefore(link.expires())));
        input = new ConsoleProcessInput(input.variables(), Optional.empty());
        try {
            sent.write(new DataOutputStream(started.getOutputStream()));
        } catch (IOException _) {
            // The process has ended already. Its output contains the reason.
        }
    }

    private void handle(String line) {
        silentIntervals.set(0);
        if (line.equals(ConsoleProcessCommand.READY)) {
            ready = true;
        } else if (line.startsWith(ConsoleMetrics.PREFIX)) {
            metrics.update(line);
        } else if (!ParentProcessLogAppender.log(line)) {
            LOG.info("Output of the console: {}", line);
        }
    }

    /** Returns null at the end. */
    private static @Nullable String readLine(InputStream in, byte[] buffer) throws IOException {
        int length = 0;
        int next = in.read();
        if (next < 0) {
            return null;
        }
        for (; next >= 0 && next != '\n'; next = in.read()) {
            if (length < buffer.length) {
                buffer[length++] = (byte) next;
            }
        }
        return new String(buffer, 0, length, StandardCharsets.UTF_8);
    }

    private synchronized void killIfSilent() {
        int limit = ready ? MAX_SILENT_INTERVALS : MAX_SILENT_INTERVALS_AT_START;
        if (!stopping && process != null && process.isAlive() && silentIntervals.incrementAndGet() == limit + 1) {
            LOG.error("The process of the console does not react any more and is killed");
            // Process.destroyForcibly() would also close the output, which another thread reads.
            process.toHandle().destroyForcibly();
        }
    }

    /** Returns whether {@link #close} or {@link #follow} has ended the process. */
    private synchronized boolean isDismissed() {
        return stopping || process == null;
    }

    private synchronized boolean isStopping() {
        return stopping;
    }

    /** Completes running requests first. */
    @Override
    public void close() throws IOException, InterruptedException {
        Process running;
        synchronized (this) {
            stopping = true;
            running = process;
        }
        if (running != null) {
            try (OutputStream in = running.getOutputStream()) {
                in.write(ConsoleProcessCommand.STOP);
                in.flush();
                boolean _ = running.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            } catch (IOException _) {
                // The process has ended already.
            }
            running.destroyForcibly();
        }
        hangCheck.close();
        thread.interrupt();
        socket.close();
    }
}
