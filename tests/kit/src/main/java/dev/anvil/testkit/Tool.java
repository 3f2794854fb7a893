package dev.anvil.testkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs programs in a folder, with additional environment variables. */
public record Tool(Path folder, Map<String, String> environment) {
    /** The shell of a developer may have the variables of another instance, or of an account at AWS. */
    private static final Pattern NOT_INHERITED =
            Pattern.compile("AWS_.*|ANVIL_(?!BUILD$).*|.*_DATABASE_URL|JWT_SECRET|REGION");

    /** The exit status of a program and its output, with both streams combined. */
    public record Outcome(String command, int status, String output) {
        public Outcome succeeded() {
            if (status != 0) {
                throw new AssertionError(command + " ended with " + status + ":\n" + output);
            }
            return this;
        }
    }

    public static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(entry -> Files.isExecutable(Path.of(entry, program)));
    }

    public Outcome run(String... command) {
        return run(List.of(command));
    }

    public Outcome run(List<String> command) {
        ChildProcess child = start(command);
        return new Outcome(child.name(), child.exitCode(), child.output());
    }

    /** Starts a program whose output is kept until this JVM ends. */
    public ChildProcess start(List<String> command) {
        try {
            Path output = Files.createTempFile("anvil-test-", ".out");
            output.toFile().deleteOnExit();
            return start(command, output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a program whose output is appended to a file. */
    public ChildProcess start(List<String> command, Path output) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().keySet().removeIf(NOT_INHERITED.asMatchPredicate());
        // The program may be the command anvil, or a script that calls it.
        builder.environment().putAll(JvmSettings.variables());
        builder.environment().putAll(environment);
        try {
            return new ChildProcess(builder.start(), String.join(" ", command), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
