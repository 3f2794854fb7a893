package dev.anvil.cli.local;

import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.model.CommandFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "logs",
        description = "Show the log of an instance. The line of a denied request ends with the reason.",
        footer = {"", "Examples:", "  anvil logs --errors --since 10m", "  anvil logs --request 5F0C6B7E21D9A384"})
public final class LogsCommand implements Callable<Integer> {
    private static final int DEFAULT_LINES = 100;

    @Mixin
    private final DataFolderOption data = new DataFolderOption();

    @Option(
            names = {"-n", "--lines"},
            paramLabel = "N",
            description = "Only the last N lines (default: 100, or all with --since or --request).")
    private @Nullable Integer lines;

    @Option(
            names = {"-f", "--follow"},
            description = "Print new lines as they are written, until Ctrl-C.")
    private boolean follow;

    @Option(names = "--errors", description = "Only warnings, errors, and requests with a status of 400 or more.")
    private boolean errors;

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Only this last period, such as 10m or 2h.")
    private @Nullable Duration since;

    @Option(names = "--request", paramLabel = "ID", description = "Only the request with this id (x-amz-request-id).")
    private @Nullable String request;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path log = data.folder().log();
        if (!Files.exists(log)) {
            throw new CommandFailure("log file not found: " + log + ": select the instance with --data DIR");
        }
        int limit = lines != null ? lines : since == null && request == null ? DEFAULT_LINES : Integer.MAX_VALUE;
        if (!errors && since == null && request == null) {
            return tail(log, String.valueOf(limit)).inheritIO().start().waitFor();
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        Instant start = since == null ? null : InstantSource.system().instant().minus(since);
        LogFilter filter = new LogFilter(errors, start, request);
        Deque<String> last = new ArrayDeque<>();
        long found = 0;
        long linesOfFile = 0;
        for (Path file : files(log, start)) {
            linesOfFile = 0;
            // This reader replaces invalid bytes, which the end of a file can have.
            try (BufferedReader reader =
                    new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
                for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                    linesOfFile++;
                    if (!filter.test(line)) {
                        continue;
                    }
                    found++;
                    if (limit == Integer.MAX_VALUE) {
                        out.println(line);
                    } else {
                        last.add(line);
                    }
                    if (last.size() > Math.max(0, limit)) {
                        last.removeFirst();
                    }
                }
            }
        }
        last.forEach(out::println);
        out.flush();
        if (follow) {
            return follow(tail(log, "+" + (linesOfFile + 1)), filter, out);
        }
        if (found == 0 && request != null) {
            throw new CommandFailure("no line of " + log + " matches the request " + request
                    + ": another gateway may have served it; the page Requests of the console has those of all");
        }
        return 0;
    }

    /** Returns the log and the renamed files before it that can have lines since the start, the oldest first. */
    private static List<Path> files(Path log, @Nullable Instant start) throws IOException {
        List<Path> files = new ArrayList<>(List.of(log));
        Path older = Path.of(log + ".1");
        while (Files.exists(older)
                && (start == null
                        || !Files.getLastModifiedTime(older).toInstant().isBefore(start))) {
            files.addFirst(older);
            older = Path.of(log + "." + files.size());
        }
        return files;
    }

    private ProcessBuilder tail(Path log, String count) {
        List<String> command = new ArrayList<>(List.of("tail", "-n", count));
        if (follow) {
            // Follows the file by name, because it is renamed when it is full.
            command.add("-F");
        }
        command.add(log.toString());
        return new ProcessBuilder(command);
    }

    private static int follow(ProcessBuilder tail, LogFilter filter, PrintWriter out)
            throws IOException, InterruptedException {
        Process process = tail.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            // checkError() flushes, and tells whether the reader of a pipe has ended.
            for (String line = reader.readLine(); line != null && !out.checkError(); line = reader.readLine()) {
                if (filter.test(line)) {
                    out.println(line);
                    out.flush();
                }
            }
        } finally {
            process.destroy();
        }
        return process.waitFor();
    }
}
