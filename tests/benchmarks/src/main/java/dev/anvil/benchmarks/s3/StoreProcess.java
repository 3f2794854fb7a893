package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** A store that runs on this machine. */
interface StoreProcess {
    S3BenchmarkCommand.Target target();

    /** Returns how long the start with a new folder took, if the store was started for the comparison. */
    OptionalDouble secondsUntilReady();

    /** Returns the processes of the store that run now. */
    List<ProcessHandle> processes();

    /** Kills all processes of one node, without a chance to notify the others. */
    default void killNode() throws IOException {
        List<ProcessHandle> processes = processes();
        if (processes.isEmpty()) {
            throw new IOException("the node at " + target() + " has ended before it was to be killed");
        }
        processes.forEach(ProcessHandle::destroyForcibly);
    }

    /** Ends the store and deletes its data, if it was started for the comparison. */
    void close() throws IOException, InterruptedException;

    static List<ProcessHandle> withDescendants(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants()).toList();
    }

    static void deleteFolder(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
