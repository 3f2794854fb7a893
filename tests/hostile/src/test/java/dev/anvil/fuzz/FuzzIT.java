package dev.anvil.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Changes the inputs of the corpus with Jazzer, which prefers those that reach new code.
 *
 * <p>{@code -Danvil.fuzz.seconds=3600} sets the duration, and {@code -Danvil.seed=N} repeats the decisions of a run.
 * New inputs are kept in {@code target/fuzz/corpus}, from which the next run continues.
 */
@RunsIn(Level.ATTACKS)
class FuzzIT {
    private static final long SECONDS = Long.getLong("anvil.fuzz.seconds", 0);
    private static final long SEED = Seed.value();
    private static final int MAX_INPUT_BYTES = 8_192;
    private static final int MAX_SECONDS_PER_INPUT = 60;

    private final Path folder = Path.of(System.getProperty("basedir", "."), "target", "fuzz");

    @Test
    void parsersKeepTheirRules() throws IOException, InterruptedException {
        Path corpus = Files.createDirectories(folder.resolve("corpus"));
        for (Path file : failures()) {
            // Fails again at once, unless it was corrected.
            Files.move(file, corpus.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
        for (FuzzedParser parser : FuzzedParser.values()) {
            for (Path file : Corpus.of(parser)) {
                Files.write(
                        corpus.resolve(parser + "-" + file.getFileName()),
                        FuzzedInput.encode(parser, 3, Files.readAllBytes(file)));
            }
        }
        Path output = folder.resolve("output.txt");
        int exit = new ProcessBuilder(command(corpus))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        assertThat(exit).as(() -> report(output)).isZero();
        System.out.println("Fuzzed for " + SECONDS + " s by -Danvil.seed=" + SEED + ": "
                + Files.readAllLines(output).getLast());
    }

    private List<String> command(Path corpus) {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElseThrow());
        command.addAll(List.of("-Xmx1g", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "com.code_intelligence.jazzer.Jazzer"));
        command.addAll(List.of(
                "--target_class=" + Fuzzer.class.getName(),
                "--instrumentation_includes=dev.anvil.**:org.apache.parquet.**:org.apache.commons.compress.**",
                // Jazzer's own checks are for applications that load classes or run commands by name.
                "--custom_hook_excludes=**",
                "--reproducer_path=" + folder));
        command.addAll(List.of(
                "-seed=" + SEED,
                "-max_total_time=" + SECONDS,
                "-max_len=" + MAX_INPUT_BYTES,
                "-timeout=" + MAX_SECONDS_PER_INPUT,
                "-rss_limit_mb=0",
                "-artifact_prefix=" + folder + "/",
                corpus.toString()));
        return command;
    }

    private List<Path> failures() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("(crash|timeout|oom)-.*"))
                    .toList();
        }
    }

    /** Returns the failure, and writes its input as a file for the corpus. */
    private String report(Path output) {
        try {
            StringBuilder report = new StringBuilder("-Danvil.seed=" + SEED + " found a failure.");
            for (Path file : failures()) {
                FuzzedInput input = FuzzedInput.of(Files.readAllBytes(file));
                Path reproduction = folder.resolve(input.parser() + "-" + file.getFileName());
                Files.write(reproduction, input.content());
                report.append("\nTo repeat it in FuzzedParserTest: cp ")
                        .append(reproduction)
                        .append(' ')
                        .append(Corpus.FOLDER.resolve(input.parser().name()));
            }
            return report.append("\n").append(Files.readString(output)).toString();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
