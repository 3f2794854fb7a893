package dev.anvil.hostile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The resources of a JVM process: memory, threads and file descriptors. */
record Footprint(long residentMiB, long threads, long descriptors, long driveFiles) {
    private static final Pattern STATUS = Pattern.compile("(?m)^(VmRSS|Threads):\\s+(\\d+)");
    private static final Pattern HEAP = Pattern.compile("used (\\d+)K");

    static Footprint of(ProcessHandle process) throws IOException {
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        long resident = 0;
        long threads = 0;
        for (Matcher line = STATUS.matcher(Files.readString(proc.resolve("status"))); line.find(); ) {
            long number = Long.parseLong(line.group(2));
            if (line.group(1).equals("VmRSS")) {
                resident = number >> 10;
            } else {
                threads = number;
            }
        }
        try (Stream<Path> descriptors = Files.list(proc.resolve("fd"))) {
            List<String> files = descriptors.map(Footprint::fileOf).toList();
            long driveFiles = files.stream()
                    .filter(file -> file.contains("/drives/drive-"))
                    .distinct()
                    .count();
            return new Footprint(resident, threads, files.size(), driveFiles);
        }
    }

    private static String fileOf(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException _) {
            // It was closed meanwhile.
            return "";
        }
    }

    /** Drives keep their segments and index files open, and the uploads of the honest client add to those. */
    long descriptorsBesideStoredData() {
        return descriptors - driveFiles;
    }

    /** Returns the size of the live heap after a full garbage collection. */
    static long heapMiB(ProcessHandle process) throws IOException, InterruptedException {
        long used = 0;
        // Young and old generation each have a line with "used"; those of the metaspace follow.
        String info = jcmd(process, "GC.run\nGC.heap_info");
        int metaspace = info.indexOf("Metaspace");
        for (Matcher line = HEAP.matcher(metaspace < 0 ? info : info.substring(0, metaspace)); line.find(); ) {
            used += Long.parseLong(line.group(1)) >> 10;
        }
        if (used == 0) {
            throw new AssertionError("jcmd did not report the size of the heap: " + info);
        }
        return used;
    }

    /** Returns the classes that use most of the heap, for the message of a failure. */
    static String largestClasses(ProcessHandle process) {
        try {
            return jcmd(process, "GC.class_histogram").lines().limit(30).collect(Collectors.joining("\n"));
        } catch (IOException | InterruptedException e) {
            return e.toString();
        }
    }

    /** Executes each line of the command. */
    private static String jcmd(ProcessHandle process, String command) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-J-XX:+UseSerialGC",
                        Long.toString(process.pid()),
                        command)
                .redirectErrorStream(true)
                .start();
        String output = new String(jcmd.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        if (jcmd.waitFor() != 0) {
            throw new AssertionError("jcmd " + command + " failed: " + output);
        }
        return output;
    }
}
