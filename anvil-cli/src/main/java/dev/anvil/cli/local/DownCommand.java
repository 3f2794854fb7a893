package dev.anvil.cli.local;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.DeadDisk;
import dev.anvil.datafolder.EphemeralFolders;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.PostgresProcesses;
import dev.anvil.datafolder.SupervisorPidFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "down", description = "Stop an instance on this machine. Running requests are completed first.")
public final class DownCommand implements Callable<Integer> {
    /** How long the kernel may take to end the threads of a process and release its memory. */
    private static final int MAX_EXIT_SECONDS = 5;

    @Mixin
    private final DataFolderOption data = new DataFolderOption();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "How long to wait until it has stopped (default: ${DEFAULT-VALUE}).")
    private long timeoutSeconds;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        DataFolder folder = data.folder();
        if (DeadDisk.holds(folder)) {
            stopOnDeadDisk(folder);
            return 0;
        }
        DataFolderOwner.require(folder);
        // Must come first, so that an instance that crashes now is not restarted.
        boolean supervised = SupervisorPidFile.delete(folder);
        OptionalLong pid = InstanceLock.holder(folder);
        List<ProcessHandle> found =
                pid.isPresent() ? ProcessHandle.of(pid.getAsLong()).stream().toList() : PostgresProcesses.of(folder);
        if (found.isEmpty()) {
            System.out.println(
                    supervised
                            ? "stopped: the instance had crashed and will not be restarted"
                            : "no running instance in " + folder);
            mentionEphemeralStores();
            return 0;
        }
        Instant stoppedAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        stop(found);
        for (ProcessHandle process : found) {
            System.out.println(
                    (pid.isPresent() ? "stopped" : "stopped the PostgreSQL process of an anvil that was killed")
                            + " (process " + process.pid() + ")");
        }
        repeatOutageWarning(folder, stoppedAt);
        return 0;
    }

    /** The supervisor cannot use the folder either, so it does not restart the instance. */
    private void stopOnDeadDisk(DataFolder folder) throws IOException, InterruptedException, ExecutionException {
        List<ProcessHandle> found = DeadDisk.processesOf(folder);
        if (found.isEmpty() && Files.isDirectory(folder.root())) {
            // The open files of another user's instance are hidden.
            DataFolderOwner.require(folder);
        }
        stop(found);
        System.out.println((found.isEmpty() ? "no running instance" : "stopped") + "; the disk of " + folder
                + " has failed or is read-only: see docs/operations/drives.md");
    }

    /** Also ends the training run, which would keep a second instance running and the disk busy. */
    private void stop(List<ProcessHandle> processes) throws InterruptedException, ExecutionException {
        Optional<TrainingRun> training = processes.stream()
                .flatMap(process -> TrainingRun.of(process).stream())
                .findFirst();
        processes.forEach(ProcessHandle::destroy);
        for (ProcessHandle process : processes) {
            awaitEnd(process);
        }
        if (training.isPresent()) {
            training.get().cancel(Duration.ofSeconds(timeoutSeconds));
        }
    }

    private static void mentionEphemeralStores() throws IOException {
        for (DataFolder other : new EphemeralFolders(System.getenv()).list()) {
            System.out.println("to stop an ephemeral store, add --data " + other);
        }
    }

    private static void repeatOutageWarning(DataFolder folder, Instant since) {
        try {
            LastWarning.in(folder.log(), since, DataFolder.OUTAGE_WARNING)
                    .ifPresent(warning -> System.err.println("WARNING: " + warning + "."));
        } catch (IOException e) {
            System.err.println("WARNING: Cannot read the log: " + FailureMessage.of(e));
        }
    }

    private void awaitEnd(ProcessHandle process) throws InterruptedException, ExecutionException {
        CompletableFuture<ProcessHandle> exit = process.onExit();
        int secondsInKernel = 0;
        for (long second = 0; second < timeoutSeconds; second++) {
            try {
                var _ = exit.get(1, TimeUnit.SECONDS);
                return;
            } catch (TimeoutException _) {
                if (isHeldByKernel(process) && ++secondsInKernel > MAX_EXIT_SECONDS) {
                    throw new CommandFailure("the instance has stopped, but process " + process.pid()
                            + " cannot end while the kernel waits for a disk that hangs; `anvil logs` names the drive."
                            + " It can be started again when that disk answers or is detached");
                }
            }
        }
        throw new CommandFailure("process " + process.pid() + " is still completing requests after " + timeoutSeconds
                + " s: wait longer with --timeout, check `anvil logs`, or kill it with `kill -9 " + process.pid()
                + "` (completed writes are not lost)");
    }

    /** On Linux, a process that has exited remains with those threads whose I/O cannot be interrupted. */
    private static boolean isHeldByKernel(ProcessHandle process) {
        try {
            List<String> status = Files.readAllLines(Path.of("/proc", String.valueOf(process.pid()), "status"));
            return status.contains("State:\tZ (zombie)") && !status.contains("Threads:\t1");
        } catch (IOException _) {
            // The process has ended, or this is another operating system.
            return false;
        }
    }
}
