package dev.anvil.testkit.run;

import dev.anvil.testkit.run.Result.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Collects what happened in a run, and decides whether it has passed. */
final class Verdict {
    /** A broken foundation fails hundreds of tests in the same way. The further ones are only named. */
    private static final int FAILURES_IN_FULL = 20;

    private final List<Result> results = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private int errors;

    /** The tests that get a second attempt. There are none if another test has failed, since the run fails anyway. */
    static List<String> testsToRepeat(List<Result> results) {
        List<Result> failed = results.stream().filter(Result::failed).toList();
        return failed.stream().allMatch(Result::mayBeRepeated)
                ? failed.stream().map(Result::test).distinct().toList()
                : List.of();
    }

    /** Replaces all results of the tests that ran again. A failure remains if its test did not run again. */
    List<Result> merge(List<Result> first, List<Result> second) {
        List<Result> merged = new ArrayList<>(second);
        for (Result result : first) {
            if (second.stream().noneMatch(again -> (again.test() + "#").startsWith(result.test() + "#"))) {
                merged.add(result);
            } else if (result.failed()) {
                notes.add("REPEATED " + result.title() + ", which depends on the speed of the machine: "
                        + result.detail().lines().limit(3).collect(Collectors.joining(" ")));
            }
        }
        return merged;
    }

    void add(List<Result> more, Function<Result, String> commandThatRepeats) {
        results.addAll(more);
        for (Result result : more) {
            if (result.failed()) {
                String detail =
                        failures.size() < FAILURES_IN_FULL ? result.detail().indent(4) : "";
                failures.add("FAILED " + result.title() + "\n" + detail + "  To repeat it: "
                        + commandThatRepeats.apply(result) + "\n");
            } else if (result.outcome() == Outcome.SKIPPED) {
                notes.add("SKIPPED " + result.title() + ": " + result.detail());
            }
        }
    }

    /** Records a failure that is not that of a test, such as an error of the compiler. */
    void addError(String description) {
        errors++;
        failures.add("ERROR " + description + "\n");
    }

    int failures() {
        return failures.size();
    }

    boolean passed() {
        return failures.isEmpty();
    }

    String report() {
        List<String> lines = new ArrayList<>(notes);
        lines.addAll(failures);
        lines.add(count(results) + (errors > 0 ? ", but the run is incomplete: see ERROR above" : ""));
        return String.join("\n", lines);
    }

    static String count(List<Result> results) {
        return "%d passed, %d failed, %d skipped"
                .formatted(
                        count(results, Outcome.PASSED),
                        count(results, Outcome.FAILED),
                        count(results, Outcome.SKIPPED));
    }

    private static long count(List<Result> results, Outcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome).count();
    }
}
