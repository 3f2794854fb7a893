package dev.anvil.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Injects file errors and delays into a running suite, like those of a failing disk. Uses the preloaded library
 * {@code faulty_files.c}, which requires gcc.
 */
final class FaultyFiles {
    private final Path library;
    private final Path control;
    private final List<String> faults = new ArrayList<>();

    private FaultyFiles(Path library, Path control) {
        this.library = library;
        this.control = control;
    }

    static FaultyFiles compiled(Path folder) {
        FaultyFiles files = new FaultyFiles(compile(folder, "faulty_files"), folder.resolve("faults"));
        files.heal();
        return files;
    }

    /** Compiles the resource {@code NAME.c}, and returns the library. */
    static Path compile(Path folder, String name) {
        assumeTrue(Tool.isInstalled("gcc"), "GCC 16 is not installed");
        String file = name + ".c";
        try (InputStream source = Objects.requireNonNull(FaultyFiles.class.getResourceAsStream("/" + file), file)) {
            Files.copy(source, folder.resolve(file), StandardCopyOption.REPLACE_EXISTING);
            Path library = folder.resolve("lib" + name + ".so");
            new Tool(folder, Map.of())
                    .run("gcc", "-std=gnu23", "-shared", "-fPIC", "-O1", "-o", library.toString(), file, "-ldl")
                    .succeeded();
            return library;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the environment with which the suite must be started. */
    Map<String, String> environment(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(more);
        all.put("LD_PRELOAD", library.toString());
        all.put("ANVIL_TEST_FAULTS", control.toString());
        return all;
    }

    void failReads(Path folder) {
        add("read-error 0 " + folder);
    }

    void failWrites(Path folder) {
        add("write-error 0 " + folder);
    }

    void delayReads(Path folder, Duration delay) {
        add("read-delay " + delay.toMillis() + " " + folder);
    }

    /** Calls that have begun to hang do not return after {@link #heal()} either. */
    void hang(Path folder) {
        for (String call : List.of("write", "space", "read")) {
            add(call + "-delay " + Duration.ofDays(1).toMillis() + " " + folder);
        }
    }

    void heal() {
        faults.clear();
        write();
    }

    void heal(Path folder) {
        faults.removeIf(fault -> fault.endsWith(" " + folder + "/"));
        write();
    }

    private void add(String fault) {
        faults.add(fault + "/");
        write();
    }

    /** Replaces the file atomically, because the suite reads it all the time. */
    private void write() {
        try {
            Path next = control.resolveSibling("faults.next");
            Files.writeString(next, String.join("\n", faults));
            Files.move(next, control, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
