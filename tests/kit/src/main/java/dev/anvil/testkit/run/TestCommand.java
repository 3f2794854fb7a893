package dev.anvil.testkit.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.run.Result.Outcome;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command {@code anvil test}. It calls Maven, whose output goes to a file. */
final class TestCommand {
    /** Maven announces the last step of a module, but not its end. */
    private static final Pattern LAST_STEP = Pattern.compile("--- \\S*failsafe\\S*:verify .* @ (\\S+) ---");

    private static final int ERROR_LINES = 30;

    /** Runs tests without writing classes or jars. Maven finds other modules only after the phase compile. */
    private static final List<String> ONLY_TESTS = List.of(
            "compile",
            "surefire:test",
            "failsafe:integration-test",
            "failsafe:verify",
            "-Dmaven.main.skip",
            "-Dmaven.resources.skip",
            "-Dmaven.antrun.skip",
            "-Dprotobuf.skip",
            "-Dspring-boot.build-info.skip",
            "-Dspotless.check.skip");

    /** A test that hangs, also while it cleans up, fails with the stacks of all threads instead of stalling the run. */
    private static final List<String> END_HANGING_TESTS = List.of(
            "-Djunit.jupiter.execution.timeout.default=20m",
            "-Djunit.jupiter.execution.timeout.threaddump.enabled=true");

    private final Path root;
    private final String maven;
    private final Options options;
    private final PrintStream out;
    private final List<MavenModule> modules;
    private final Verdict verdict = new Verdict();
    private final SlowestClasses slowest = new SlowestClasses();
    private final LongCheckLog longChecks;
    private final long began = System.nanoTime();

    TestCommand(Path root, String maven, Options options, PrintStream out) throws IOException {
        this.root = root;
        this.maven = maven;
        this.options = options;
        this.out = out;
        this.modules = MavenModule.readAll(root);
        this.longChecks = new LongCheckLog(root);
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> arguments = List.of(args);
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.println(Options.USAGE);
        } else if (arguments.contains("--list")) {
            Level.longParts().forEach(System.out::println);
        } else {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
            try {
                System.exit(
                        new TestCommand(Checkout.root(), "mvn", Options.parse(arguments), System.out).run() ? 0 : 1);
            } catch (IllegalArgumentException e) {
                System.err.println("anvil test: " + e.getMessage() + "; see ./anvil test --help");
                System.exit(2);
            }
        }
    }

    boolean run() throws IOException, InterruptedException {
        if (options.status()) {
            out.print(longChecks.table(options.levels()));
            return true;
        }
        out.println("Seed " + options.seed());
        if (options.strict()) {
            // Maven would otherwise keep classes that were not analysed, and resources that no longer exist.
            for (MavenModule module : modules) {
                if (module.folder().equals("shared-proto")) {
                    // Its code is generated, and is not analysed.
                    continue;
                }
                for (String output : List.of("maven-status", "classes", "test-classes")) {
                    delete(root.resolve(module.folder()).resolve("target").resolve(output));
                }
            }
        }
        if (options.coverage()) {
            List<MavenModule> measured = modules.stream()
                    .filter(module -> module.folder().matches("(?!tests/).*|tests/architecture"))
                    .toList();
            run("coverage", Selection.of(List.of(Level.QUICK, Level.CI), measured), List.of("-Pcoverage"), "");
            out.println("The report is target/coverage/index.html.");
        } else if (options.levels().isEmpty()) {
            run("named", Selection.named(options.names(), List.of(), modules), List.of(), "");
        }
        for (Level level : options.levels()) {
            if (level.isLong()) {
                runAndRecord(level);
            } else {
                run(level);
            }
        }
        out.println(slowest.report() + "\n" + verdict.report());
        return verdict.passed();
    }

    /** Each part is recorded when it ends, so that an interrupted run loses only the part that was running. */
    private void runAndRecord(Level part) throws IOException, InterruptedException {
        if (options.resume() && longChecks.hasPassedOnThisCode(part)) {
            out.println("The part " + part + " has already passed on this code.");
            return;
        }
        Optional<String> commit = longChecks.cleanCommit();
        int earlierFailures = verdict.failures();
        long partBegan = System.nanoTime();
        run(part);
        Outcome outcome = verdict.failures() == earlierFailures ? Outcome.PASSED : Outcome.FAILED;
        long minutes = Math.ceilDiv(
                System.nanoTime() - partBegan, Duration.ofMinutes(1).toNanos());
        out.print("The part " + part + " has " + outcome + ". ");
        if (!options.runsWholeParts()) {
            out.println("A run with names or properties is not recorded.");
        } else if (commit.isEmpty() || !commit.equals(longChecks.cleanCommit())) {
            out.println("It is not recorded, because the files were not those of one commit.");
        } else {
            longChecks.add(new LongCheckLog.Run(
                    part.toString(), outcome, commit.get(), LocalDate.now(ZoneOffset.UTC), options.seed(), minutes));
            out.println("This is recorded in " + LongCheckLog.FILE + ".");
        }
    }

    private void run(Level level) throws IOException, InterruptedException {
        Selection selection = options.names().isEmpty()
                ? Selection.of(List.of(level), modules)
                : Selection.named(options.names(), List.of(level), modules);
        List<String> properties = new ArrayList<>(level.options());
        if (level.isLong()) {
            out.println("Preparing the part " + level + ": " + level.content());
            Path log = log(level + "-preparation");
            List<String> command = List.of(root.resolve("tests/kit/prepare").toString(), level.toString());
            int status = execute(command, log, line -> {
                if (line.startsWith("-D")) {
                    properties.add(line);
                }
            });
            if (status != 0) {
                List<String> lines = Files.readAllLines(log);
                addError(
                        "The preparation failed",
                        lines.subList(Math.max(0, lines.size() - ERROR_LINES), lines.size()),
                        log);
                return;
            }
        }
        String levelArguments =
                level.isLong() ? "--long " + level + " " : level == Level.QUICK ? "" : "--" + level + " ";
        run(level.toString(), selection, properties, levelArguments);
    }

    private void run(String name, Selection selection, List<String> properties, String levelArguments)
            throws IOException, InterruptedException {
        out.println("Building and testing. The complete output is in " + root.relativize(log(name + "*")) + ".");
        String phase = selection.levels().equals(List.of(Level.RULES)) ? "test" : "verify";
        List<Result> results =
                selection.levels().equals(List.of(Level.CI)) && options.names().isEmpty()
                        ? callMavenSideBySide(name, selection)
                        : callMaven(name, List.of(phase), selection, properties);
        List<String> again = Verdict.testsToRepeat(results);
        if (!again.isEmpty()) {
            out.println("Repeating tests that depend on the speed of the machine: " + String.join(", ", again));
            List<String> alone = Stream.concat(
                            properties.stream(), Stream.of("-T1", "-Djunit.jupiter.execution.parallel.enabled=false"))
                    .toList();
            Selection repeated = Selection.named(again, selection.levels(), modules);
            results = verdict.merge(results, callMaven(name + "-repeated", List.of(phase), repeated, alone));
        }
        String rest = Stream.concat(Stream.of("--seed " + options.seed()), options.forMaven().stream())
                .collect(Collectors.joining(" "));
        verdict.add(results, result -> "./anvil test " + levelArguments + "'" + result.test() + "' " + rest);
    }

    /**
     * Maven starts the tests of a module only after those of all its dependencies, which leaves a processor idle for
     * minutes. So everything is built first, and then the modules in {@code tests} run beside the others.
     */
    private List<Result> callMavenSideBySide(String name, Selection selection)
            throws IOException, InterruptedException {
        var _ = callMaven(name, List.of("package"), selection.withoutTests(), List.of());
        if (!verdict.passed()) {
            return List.of();
        }
        Selection system = selection.only(MavenModule::isInTests);
        Selection others = selection.only(module -> !module.isInTests());
        FutureTask<List<Result>> beside =
                new FutureTask<>(() -> callMaven(name + "-system", ONLY_TESTS, system, List.of()));
        Thread.ofPlatform().start(beside);
        List<Result> results = new ArrayList<>(callMaven(name + "-modules", ONLY_TESTS, others, List.of("-T1")));
        try {
            results.addAll(beside.get());
        } catch (ExecutionException e) {
            throw new IOException("Maven could not be called", e.getCause());
        }
        return results;
    }

    private List<Result> callMaven(String name, List<String> goals, Selection selection, List<String> properties)
            throws IOException, InterruptedException {
        Path log = log(name);
        Path folder = log.resolveSibling(name + "-results");
        delete(folder);
        boolean onlyRules = selection.levels().equals(List.of(Level.RULES));
        List<String> command = new ArrayList<>(List.of(maven));
        command.addAll(goals);
        command.addAll(List.of(
                "--batch-mode",
                "--no-transfer-progress",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dcyclonedx.skip=true",
                "-Danvil.warnings=-XepDisableAllWarnings",
                // A failed test does not stop the other modules. The results decide.
                "-Dmaven.test.failure.ignore=true",
                "-D" + Result.FOLDER + "=" + folder,
                "-D" + Seed.PROPERTY + "=" + options.seed()));
        if (!options.analyses()) {
            command.addAll(List.of("-Danvil.quick-build", "-Dspotless.check.skip=" + !onlyRules));
        }
        if (selection.levels().stream().noneMatch(Level::isLong)) {
            command.addAll(END_HANGING_TESTS);
        }
        command.addAll(selection.mavenOptions());
        command.addAll(properties);
        command.addAll(options.forMaven());

        MavenErrors errors = new MavenErrors();
        int status = execute(command, log, line -> {
            errors.accept(line);
            slowest.accept(line);
            Matcher step = LAST_STEP.matcher(line);
            if (step.find()) {
                printModule(goals.equals(ONLY_TESTS) ? selection.modules() : modules, step.group(1), folder);
            }
        });
        List<Result> results = read(folder);
        List<String> missing = selection.withoutResults(folder);
        if (status != 0) {
            addError("The build failed", errors.ofTheBuild(), log);
        } else if (errors.sawFailedTests() && results.stream().noneMatch(Result::failed)) {
            addError("Maven reports a failed test that has no result", errors.ofTheBuild(), log);
        } else if (!missing.isEmpty()) {
            addError("These have run no test", missing, log);
        }
        return results;
    }

    private List<Result> read(Path folder) throws IOException {
        return Result.readAll(folder).stream()
                .map(result -> options.allowsSkips() ? result : result.withSkipAsFailure())
                .toList();
    }

    private void printModule(List<MavenModule> shown, String artifactId, Path folder) throws IOException {
        for (MavenModule module : shown) {
            if (module.artifactId().equals(artifactId)) {
                List<Result> results = read(folder.resolve(module.folder()));
                Duration elapsed = Duration.ofNanos(System.nanoTime() - began);
                out.printf(
                        "%3d:%02d  %-22s %s%n",
                        elapsed.toMinutes(),
                        elapsed.toSecondsPart(),
                        module.folder(),
                        results.isEmpty() ? "built" : Verdict.count(results));
            }
        }
    }

    private synchronized void addError(String what, List<String> lines, Path log) {
        verdict.addError(what + "; see " + root.relativize(log) + "\n"
                + lines.stream()
                        .limit(ERROR_LINES)
                        .collect(Collectors.joining("\n"))
                        .indent(4));
    }

    private int execute(List<String> command, Path log, LineListener listener)
            throws IOException, InterruptedException {
        Files.createDirectories(log.getParent());
        Process process = new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = process.inputReader(UTF_8);
                Writer file = Files.newBufferedWriter(log)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                file.append(line).append('\n').flush();
                listener.accept(line);
            }
        }
        return process.waitFor();
    }

    private Path log(String name) {
        return root.resolve("target/test-run").resolve(name + ".log");
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    private interface LineListener {
        void accept(String line) throws IOException;
    }

    /** The errors in Maven's output. Those after its summary say why the build has failed. */
    private static final class MavenErrors {
        private final List<String> lines = new ArrayList<>();
        private boolean sawFailedTests;

        void accept(String line) {
            int error = line.indexOf("[ERROR]");
            if (line.endsWith("[INFO] BUILD FAILURE")) {
                lines.clear();
            } else if (error >= 0) {
                sawFailedTests |= line.contains("[ERROR] Tests run:");
                String text = line.substring(error + "[ERROR]".length());
                if (lines.size() < ERROR_LINES && !text.isBlank()) {
                    lines.add(text.substring(0, Math.min(text.length(), 500)).strip());
                }
            }
        }

        List<String> ofTheBuild() {
            return lines;
        }

        boolean sawFailedTests() {
            return sawFailedTests;
        }
    }
}
