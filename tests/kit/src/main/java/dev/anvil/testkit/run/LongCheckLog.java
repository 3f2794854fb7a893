package dev.anvil.testkit.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.run.Result.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last commit on which each part of the long checks has passed, and a failure since then. The file is part of the
 * repository, so that the checks can be resumed in another clone.
 */
final class LongCheckLog {
    static final String FILE = "tests/long-checks.txt";

    private static final String HEADER = "# Written by ./anvil test --long: part, outcome, commit, date, seed, minutes";

    /** All files except those that report results, and can therefore only be written after the checks. */
    private static final List<String> CODE = List.of("--", ":!" + FILE, ":!CHANGELOG.md", ":!docs/performance.md");

    private static final String ROW = "%-13s %-12s  %-10s  %7s  %s%n";

    record Run(String part, Outcome outcome, String commit, LocalDate date, long seed, long minutes) {
        static Run parse(String line) {
            String[] fields = line.split(" ", -1);
            return new Run(
                    fields[0],
                    Outcome.valueOf(fields[1]),
                    fields[2],
                    LocalDate.parse(fields[3]),
                    Long.parseLong(fields[4]),
                    Long.parseLong(fields[5]));
        }

        String toLine() {
            return "%s %s %s %s %s %s".formatted(part, outcome, commit, date, seed, minutes);
        }
    }

    private final Path root;

    LongCheckLog(Path root) {
        this.root = root;
    }

    /** Returns the commit that is checked out, unless files have been changed or added since. */
    Optional<String> cleanCommit() throws IOException, InterruptedException {
        return gitOnCode("status", "--porcelain").equals(Optional.of(""))
                ? git("rev-parse", "--short=12", "HEAD")
                : Optional.empty();
    }

    /** A run that has passed replaces all earlier ones of its part. A failure replaces only an earlier failure. */
    void add(Run run) throws IOException {
        List<Run> runs = new ArrayList<>(read());
        runs.removeIf(earlier -> earlier.part().equals(run.part())
                && (run.outcome() == Outcome.PASSED || earlier.outcome() == Outcome.FAILED));
        runs.add(run);
        Files.write(
                root.resolve(FILE),
                Stream.concat(Stream.of(HEADER), runs.stream().map(Run::toLine).sorted())
                        .toList());
    }

    boolean hasPassedOnThisCode(Level part) throws IOException, InterruptedException {
        Optional<Run> passed = last(part, Outcome.PASSED);
        return passed.isPresent()
                && last(part, Outcome.FAILED).isEmpty()
                && cleanCommit().isPresent()
                && gitOnCode("diff", "--quiet", passed.get().commit(), "HEAD").isPresent();
    }

    String table(List<Level> parts) throws IOException, InterruptedException {
        StringBuilder table = new StringBuilder(ROW.formatted("PART", "LAST PASSED", "DATE", "MINUTES", "STATE"));
        for (Level part : parts) {
            String state = state(part);
            table.append(last(part, Outcome.PASSED)
                    .map(run -> ROW.formatted(part, run.commit(), run.date(), run.minutes(), state))
                    .orElse(ROW.formatted(part, "-", "-", "-", state)));
        }
        return table.toString();
    }

    private String state(Level part) throws IOException, InterruptedException {
        Optional<Run> failed = last(part, Outcome.FAILED);
        if (failed.isPresent()) {
            return "FAILED on " + failed.get().commit() + " with --seed "
                    + failed.get().seed();
        }
        if (last(part, Outcome.PASSED).isEmpty()) {
            return "no run is recorded";
        }
        return hasPassedOnThisCode(part) ? "passed on this code" : "the code has changed since";
    }

    private Optional<Run> last(Level part, Outcome outcome) throws IOException {
        return read().stream()
                .filter(run -> run.part().equals(part.toString()) && run.outcome() == outcome)
                .findAny();
    }

    private List<Run> read() throws IOException {
        Path file = root.resolve(FILE);
        return Files.exists(file)
                ? Files.readAllLines(file).stream().skip(1).map(Run::parse).toList()
                : List.of();
    }

    private Optional<String> gitOnCode(String... arguments) throws IOException, InterruptedException {
        return git(Stream.concat(Stream.of(arguments), CODE.stream()).toArray(String[]::new));
    }

    /** Returns the output of Git, or nothing if it fails, for example because this clone lacks a commit. */
    private Optional<String> git(String... arguments) throws IOException, InterruptedException {
        Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8).strip();
        return git.waitFor() == 0 ? Optional.of(output) : Optional.empty();
    }
}
