package dev.anvil.standalone.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.standalone.lifecycle.StartPhase;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Makes the JVM write a heap dump into a folder when it runs out of memory, and keeps only the newest dumps. At most
 * one a day is written, because the process is restarted only afterwards, which can take minutes.
 */
record HeapDumps(Path folder) {
    /** Each dump is as large as the heap. */
    private static final int MAX_DUMPS = 2;

    private static final String PATH_OPTION = "HeapDumpPath";
    private static final String SUFFIX = ".hprof";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /** Sets the path, and returns the task that limits the dumps unless the user has chosen another path. */
    BackgroundTask limit() throws IOException {
        return BackgroundTask.every(setPath() ? Duration.ofHours(1) : Duration.ZERO, "heap-dumps", this::allowOnePerDay)
                .inPhase(StartPhase.FILE_LIMITS);
    }

    /** Sets the path. Returns false and changes nothing if the JVM options contain another one. */
    boolean setPath() throws IOException {
        Files.createDirectories(folder);
        List<Path> dumps = newestFirst();
        for (Path old : dumps.subList(Math.min(MAX_DUMPS, dumps.size()), dumps.size())) {
            Files.delete(old);
        }
        if (jvm().getVMOption(PATH_OPTION).getOrigin() != VMOption.Origin.DEFAULT) {
            return false;
        }
        // Each start uses its own file name, because the JVM does not overwrite a dump.
        jvm().setVMOption(
                        PATH_OPTION,
                        folder.resolve("heap-" + TIME.format(Instant.now()) + SUFFIX)
                                .toString());
        return true;
    }

    /** Must be repeated, so that a process that was started soon after a dump can write one later. */
    void allowOnePerDay() {
        Instant yesterday = Instant.now().minus(1, ChronoUnit.DAYS);
        boolean allowed = newest().filter(dump -> dump.toFile().lastModified() > yesterday.toEpochMilli())
                .isEmpty();
        jvm().setVMOption("HeapDumpOnOutOfMemoryError", String.valueOf(allowed));
    }

    private static HotSpotDiagnosticMXBean jvm() {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    }

    Optional<Path> newest() {
        return newestFirst().stream().findFirst();
    }

    /** Sorted by name, which contains the time of the start. */
    private List<Path> newestFirst() {
        String[] names = folder.toFile().list((_, name) -> name.endsWith(SUFFIX));
        return names == null
                ? List.of()
                : Arrays.stream(names)
                        .sorted(Comparator.reverseOrder())
                        .map(folder::resolve)
                        .toList();
    }
}
