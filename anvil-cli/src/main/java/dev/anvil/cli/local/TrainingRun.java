package dev.anvil.cli.local;

import dev.anvil.model.CommandFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The script {@code create-aot-cache}, while it waits or runs a second instance in the background.
 *
 * @param appFolder the folder of the server's jar, which is an argument of the script
 */
public record TrainingRun(String appFolder) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Returns the run of the installation to which this running instance belongs. */
    public static Optional<TrainingRun> of(ProcessHandle instance) {
        return argumentsOf(instance).stream()
                .filter(argument -> argument.endsWith("/standalone.jar"))
                .map(jar -> new TrainingRun(String.valueOf(Path.of(jar).getParent())))
                .findFirst();
    }

    /** Returns when the script has ended, which it does after all processes of the run. */
    public void cancel(Duration timeout) throws InterruptedException {
        List<ProcessHandle> scripts =
                ProcessHandle.allProcesses().filter(this::isScript).toList();
        for (ProcessHandle script : scripts) {
            // A subshell has the same arguments. The script of another user cannot be signalled.
            if (script.parent().filter(scripts::contains).isEmpty() && script.destroy()) {
                awaitEnd(script, timeout);
            }
        }
    }

    /** An ended process has no arguments, also in a container whose first process never removes it. */
    private void awaitEnd(ProcessHandle script, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (isScript(script)) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure("the instance has stopped, but its training run (process " + script.pid()
                        + ") has not ended after " + timeout.toSeconds() + " s: check whether the disk of "
                        + appFolder + " or of its cache hangs");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private boolean isScript(ProcessHandle process) {
        List<String> arguments = argumentsOf(process);
        return arguments.contains(appFolder)
                && arguments.getFirst().endsWith("/create-aot-cache")
                && arguments.contains("--later");
    }

    private static List<String> argumentsOf(ProcessHandle process) {
        return process.info().arguments().map(List::of).orElseGet(List::of);
    }
}
