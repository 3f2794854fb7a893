package dev.anvil.standalone.process;

import dev.anvil.runtime.setting.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small shell script that kills this process if it does not answer any more. Within the process nothing could do
 * that: if the JVM hangs, none of its threads run.
 */
public final class HangWatchdogScript implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HangWatchdogScript.class);
    private static final String SCRIPT = "liveness.sh";

    /** The kernel ignores SIGKILL for the first process of a container if it comes from the same container. */
    private static final long FIRST_PROCESS = 1;

    private static final List<String> DEBUGGER_OPTIONS = List.of("-agentlib:jdwp", "-Xrunjdwp");

    private final Process script;

    private HangWatchdogScript(Process script) {
        this.script = script;
    }

    /**
     * @param management the address that is asked, without a wildcard
     * @param other an address that is asked as well before the process is killed
     * @param dumps the folder of heap dumps, which may take longer than an answer
     * @param restartsStopped whether the process is also killed while it is stopped by SIGSTOP or Ctrl-Z
     */
    public static AutoCloseable start(HostPort management, HostPort other, Path dumps, boolean restartsStopped) {
        long pid = ProcessHandle.current().pid();
        if (pid == FIRST_PROCESS || isDebugged()) {
            LOG.info("Process {} is not killed if it hangs, because it runs in a debugger or as process 1", pid);
            return () -> {};
        }
        try {
            return new HangWatchdogScript(new ProcessBuilder(command(pid, management, other, dumps, restartsStopped))
                    .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
        } catch (IOException e) {
            LOG.warn("This process is not restarted if it hangs, because bash cannot be started: {}", e.toString());
            return () -> {};
        }
    }

    /** A breakpoint can stop all threads. */
    private static boolean isDebugged() {
        return SelfLauncher.ownJvmOptions().stream()
                .anyMatch(option -> DEBUGGER_OPTIONS.stream().anyMatch(option::startsWith));
    }

    static List<String> command(long pid, HostPort management, HostPort other, Path dumps, boolean restartsStopped)
            throws IOException {
        try (InputStream script = HangWatchdogScript.class.getResourceAsStream(SCRIPT)) {
            return List.of(
                    "bash",
                    "-c",
                    new String(Objects.requireNonNull(script, SCRIPT).readAllBytes(), StandardCharsets.UTF_8),
                    "anvil-liveness",
                    String.valueOf(pid),
                    String.valueOf(restartsStopped),
                    dumps.toString(),
                    management.host(),
                    String.valueOf(management.port()),
                    other.host(),
                    String.valueOf(other.port()));
        }
    }

    /** From now on the process may take as long as it needs to complete running requests. */
    @Override
    public void close() {
        script.destroyForcibly();
    }
}
