package dev.anvil.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** A process that {@link Tool} has started. Closing stops it regularly. */
public record ChildProcess(Process process, String name, Path outputFile) implements AutoCloseable {
    /** Only ends a test that hangs. A start may have to wait for the training run of the JVM on a slow machine. */
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private static final Duration STOP_LIMIT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(50);

    public String output() {
        try {
            return new String(Files.readAllBytes(outputFile), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for a condition, and fails if the process ends without it. */
    public void await(String description, BooleanSupplier condition) {
        long start = System.nanoTime();
        boolean ended = false;
        while (!condition.getAsBoolean()) {
            if (ended || System.nanoTime() - start > LIMIT.toNanos()) {
                throw abort("waited in vain until " + description);
            }
            ended = endsWithin(PAUSE);
        }
    }

    public void awaitOutput(String text) {
        await("the output contains '" + text + "'", () -> output().contains(text));
    }

    /** Waits until the process ends by itself. */
    public int exitCode() {
        awaitEnd(LIMIT);
        return process.exitValue();
    }

    /** Sends a signal, such as {@code STOP}. */
    public void signal(String signal) {
        new Tool(Path.of("/"), Map.of())
                .run("bash", "-c", "kill -" + signal + " " + process.pid())
                .succeeded();
    }

    /** Kills the process without a shutdown, like a power failure or the kernel's out-of-memory killer. */
    public void kill() {
        process.destroyForcibly();
        awaitEnd(STOP_LIMIT);
    }

    @Override
    public void close() {
        process.destroy();
        awaitEnd(STOP_LIMIT);
    }

    private void awaitEnd(Duration limit) {
        if (!endsWithin(limit)) {
            throw abort("it did not end within " + limit);
        }
    }

    private boolean endsWithin(Duration time) {
        try {
            return process.waitFor(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw abort("the test was interrupted");
        }
    }

    private AssertionError abort(String reason) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        return new AssertionError(name + ": " + reason + ". Its output:\n" + output());
    }
}
