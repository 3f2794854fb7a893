package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides the processor time of separate services among them, from its creation on. The compilers of the JVM are left
 * out, because their work ends after some minutes.
 */
final class ServiceUse {
    static final List<String> SERVICES = List.of("gateway", "metadata", "storage-node", "postgres");

    private static final double TICKS_PER_SECOND = 100;

    private record Process(String service, long pid) {}

    private final Path proc;
    private final StoreProcess store;
    private final Map<Process, Long> before;

    ServiceUse(Path proc, StoreProcess store) {
        this.proc = proc;
        this.store = store;
        this.before = sample();
    }

    /** Returns the seconds of each service, or nothing if the store does not run as separate services. */
    Map<String, Double> seconds() {
        Map<String, Double> seconds = new HashMap<>();
        sample().forEach((process, ticks) -> seconds.merge(
                process.service(), (ticks - before.getOrDefault(process, 0L)) / TICKS_PER_SECOND, Double::sum));
        return seconds.containsKey(SERVICES.getFirst()) ? seconds : Map.of();
    }

    private Map<Process, Long> sample() {
        Map<Process, Long> ticks = new HashMap<>();
        for (ProcessHandle process : store.processes()) {
            Path folder = proc.resolve(Long.toString(process.pid()));
            try {
                String command = Files.readString(folder.resolve("cmdline"), StandardCharsets.ISO_8859_1);
                for (String service : SERVICES) {
                    if (command.contains("/" + service + "-service.jar") || command.startsWith(service)) {
                        ticks.put(new Process(service, process.pid()), ticksWithoutCompilers(folder));
                    }
                }
            } catch (IOException _) {
                // The process has ended.
            }
        }
        return ticks;
    }

    private static long ticksWithoutCompilers(Path process) throws IOException {
        long ticks = ticksIn(stat(process));
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
            for (Path thread : threads) {
                String stat = statIfRunning(thread);
                ticks -= stat.contains(" CompilerThre") ? ticksIn(stat) : 0;
            }
        }
        return ticks;
    }

    private static String statIfRunning(Path thread) {
        try {
            return stat(thread);
        } catch (IOException _) {
            return "";
        }
    }

    private static String stat(Path task) throws IOException {
        return Files.readString(task.resolve("stat"), StandardCharsets.ISO_8859_1);
    }

    private static long ticksIn(String stat) {
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Long.parseLong(afterName[11]) + Long.parseLong(afterName[12]);
    }
}
