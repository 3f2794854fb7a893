package dev.anvil.testkit.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one test.
 *
 * @param test the name that selects it, such as {@code UpIT#starts}; only the class if that failed as a whole
 * @param invocation the arguments of a parameterized test, or empty
 * @param mayBeRepeated whether the test depends on the speed of the machine, and has failed at a time limit
 * @param detail the stack trace of a failure, or the reason for a skip
 */
record Result(String test, String invocation, Outcome outcome, boolean mayBeRepeated, String detail) {
    /** The system property with the folder for the results. Each module has a folder in it, and each JVM a file. */
    static final String FOLDER = "anvil.results";

    enum Outcome {
        PASSED,
        FAILED,
        SKIPPED
    }

    static List<Result> readAll(Path folder) throws IOException {
        List<Result> results = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    Files.readAllLines(file).forEach(line -> results.add(parse(line)));
                }
            }
        }
        return results;
    }

    private static Result parse(String line) {
        List<String> fields = Stream.of(line.split(" ", -1))
                .map(field -> URLDecoder.decode(field, UTF_8))
                .toList();
        return new Result(
                fields.get(0),
                fields.get(1),
                Outcome.valueOf(fields.get(2)),
                Boolean.parseBoolean(fields.get(3)),
                fields.get(4));
    }

    String toLine() {
        return Stream.of(test, invocation, outcome.name(), Boolean.toString(mayBeRepeated), detail)
                .map(field -> URLEncoder.encode(field, UTF_8))
                .collect(Collectors.joining(" ", "", "\n"));
    }

    String title() {
        return (test + " " + invocation).strip();
    }

    boolean failed() {
        return outcome == Outcome.FAILED;
    }

    Result withSkipAsFailure() {
        return outcome == Outcome.SKIPPED
                ? new Result(test, invocation, Outcome.FAILED, false, "This run allows no skipped test: " + detail)
                : this;
    }
}
