package dev.anvil.testkit.run;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.TimingSensitive;
import dev.anvil.testkit.TooSlow;
import dev.anvil.testkit.run.Result.Outcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Writes the result of each test for {@code anvil test}. Unlike Maven's reports, the results include the tags. */
public final class ResultRecorder implements TestExecutionListener {
    private static final Predicate<String> FRAME_OF_THE_FRAMEWORK = Pattern.compile(
                    "^\\s+at (org\\.junit|org\\.apache\\.maven|java\\.base/.*\\.reflect)\\.")
            .asPredicate();

    private final Optional<Path> folder;

    public ResultRecorder() {
        this(Optional.ofNullable(System.getProperty(Result.FOLDER))
                .map(results -> Path.of(results)
                        .resolve(Checkout.root().relativize(Path.of("").toAbsolutePath()))));
    }

    ResultRecorder(Optional<Path> folder) {
        this.folder = folder;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        write(test, Outcome.SKIPPED, false, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Optional<Throwable> cause = result.getThrowable();
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    write(test, Outcome.PASSED, false, "");
                }
            }
            case ABORTED ->
                write(
                        test,
                        Outcome.SKIPPED,
                        false,
                        cause.map(Throwable::getMessage).orElse(""));
            case FAILED ->
                write(
                        test,
                        Outcome.FAILED,
                        test.getTags().contains(TestTag.create(TimingSensitive.TAG))
                                && cause.filter(TooSlow::caused).isPresent(),
                        cause.map(ResultRecorder::stackTrace).orElse(""));
        }
    }

    private synchronized void write(TestIdentifier test, Outcome outcome, boolean mayBeRepeated, String detail) {
        if (folder.isEmpty()) {
            return;
        }
        boolean isInvocation =
                test.getUniqueIdObject().getLastSegment().getValue().startsWith("#");
        Result result =
                new Result(nameOf(test), isInvocation ? test.getDisplayName() : "", outcome, mayBeRepeated, detail);
        try {
            Path file = Files.createDirectories(folder.get())
                    .resolve("jvm-" + ProcessHandle.current().pid());
            Files.writeString(file, result.toLine(), CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String nameOf(TestIdentifier test) {
        return switch (test.getSource().orElse(null)) {
            case MethodSource method -> withoutPackage(method.getClassName()) + "#" + method.getMethodName();
            case ClassSource type -> withoutPackage(type.getClassName());
            case null, default -> test.getDisplayName();
        };
    }

    private static String withoutPackage(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    private static String stackTrace(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        // A deep recursion would print the same frames a thousand times.
        Set<String> frames = new HashSet<>();
        return text.toString()
                .lines()
                .filter(FRAME_OF_THE_FRAMEWORK.negate())
                .filter(line -> !line.startsWith("\tat ") || frames.add(line))
                .collect(Collectors.joining("\n"));
    }
}
