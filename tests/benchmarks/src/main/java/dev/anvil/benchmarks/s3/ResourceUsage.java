package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the memory, processor time and disk space of stores. */
final class ResourceUsage {
    static final String MEMORY_AFTER_START = "MiB of memory, idle after the start";
    static final String MEMORY_AFTER_LOAD = "MiB of memory, idle after the load";

    private static final Pattern PROPORTIONAL_SIZE = Pattern.compile("^Pss: +([0-9]+) kB", Pattern.MULTILINE);
    private static final Pattern DISK_TOTAL = Pattern.compile("^([0-9]+)\\s+total$", Pattern.MULTILINE);

    private ResourceUsage() {}

    /** Only the second half of the time counts, because the stores still delete objects after a load. */
    static void measureIdle(Map<String, StoreProcess> stores, Duration time, Path proc, ResultTable results)
            throws IOException, InterruptedException {
        Duration half = time.dividedBy(2);
        Thread.sleep(half);
        Map<String, ProcessorUse> uses = new HashMap<>();
        for (Map.Entry<String, StoreProcess> store : stores.entrySet()) {
            uses.put(store.getKey(), new ProcessorUse(proc, store.getValue()));
        }
        Thread.sleep(half);
        stores.forEach((name, store) -> results.add(MEMORY_AFTER_LOAD, name, memory(store)));
        for (Map.Entry<String, ProcessorUse> use : uses.entrySet()) {
            double seconds = use.getValue().result().secondsOfStore();
            results.add("percent of a core, idle after the load", use.getKey(), 100 * seconds / half.toSeconds());
        }
    }

    static double memory(StoreProcess store) {
        return store.processes().stream().mapToDouble(ResourceUsage::mebibytes).sum();
    }

    /** Returns the memory of the process, with its part of the memory that it shares with others. */
    private static double mebibytes(ProcessHandle process) {
        try {
            Matcher size = PROPORTIONAL_SIZE.matcher(
                    Files.readString(Path.of("/proc", String.valueOf(process.pid()), "smaps_rollup")));
            return size.find() ? Long.parseLong(size.group(1)) / 1024.0 : 0;
        } catch (IOException _) {
            // The process has ended.
            return 0;
        }
    }

    /** Counts allocated blocks, which Java cannot. The exit code of du is ignored, because files vanish meanwhile. */
    static double mebibytesOnDisk(List<Path> folders) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("du", "-skc").redirectErrorStream(true);
        folders.forEach(folder -> builder.command().add(folder.toString()));
        builder.environment().put("LC_ALL", "C");
        Process du = builder.start();
        String output = new String(du.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        du.waitFor();
        Matcher total = DISK_TOTAL.matcher(output);
        if (!total.find()) {
            throw new IOException("du has printed no total: " + output);
        }
        return Long.parseLong(total.group(1)) / 1024.0;
    }
}
