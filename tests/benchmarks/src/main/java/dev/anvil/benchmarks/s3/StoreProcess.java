package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A store that runs on this machine. */
interface StoreProcess {
    int DRIVES = 6;

    S3BenchmarkCommand.Target target();

    /** Returns the processes of the store that run now. */
    List<ProcessHandle> processes();

    default int nodeCount() {
        return 1;
    }

    /** Kills all processes of one node, without a chance to notify the others. */
    default void killNode() throws IOException {
        List<ProcessHandle> processes = processes();
        if (processes.isEmpty()) {
            throw new IOException("the node at " + target() + " has ended before it was to be killed");
        }
        processes.forEach(ProcessHandle::destroyForcibly);
    }

    /** Pauses or resumes all processes. The exit code of kill is ignored, because some may have ended meanwhile. */
    default void setPaused(boolean paused) throws IOException, InterruptedException {
        Object[] ids = processes().stream().map(ProcessHandle::pid).toArray();
        Shell.run("kill -s " + (paused ? "STOP" : "CONT") + " \"$@\" 2> /dev/null || true", ids);
    }

    /** Shuts the store down as an operator would, and keeps its data. */
    void stop() throws IOException, InterruptedException;

    /** Ends the store and deletes its data, if it was started for the comparison. */
    void close() throws IOException, InterruptedException;

    static List<ProcessHandle> withDescendants(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants()).toList();
    }

    static void deleteFolder(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
