package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.UNSET;
import static dev.anvil.cli.manifest.PlainValues.list;
import static dev.anvil.cli.manifest.PlainValues.map;
import static dev.anvil.cli.manifest.PlainValues.toLine;
import static dev.anvil.cli.manifest.PlainValues.withoutUnset;

import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.model.CommandFailure;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The differences between a manifest and the store, the steps that remove them, and the mistakes that were found. */
final class ManifestPlan {
    private static final Set<Status.Code> REFUSALS =
            Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.RESOURCE_EXHAUSTED);

    /** Buckets get their settings before users can write to them. Other stores, which may be down, come last. */
    enum Phase {
        TENANTS,
        BUCKETS,
        SETTINGS,
        IDENTITIES,
        REPLICATIONS
    }

    private record Step(Phase phase, YamlValue source, Runnable work) {}

    private final boolean prune;
    private final List<ManifestReport.Change> changes = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();
    private final List<ManifestProblem> problems = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();

    /** The references by their values. The longest comes first, because it may contain another one. */
    private final Map<String, String> hidden =
            new TreeMap<>(Comparator.comparing(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    ManifestPlan(boolean prune) {
        this.prune = prune;
    }

    /** Records the problem of a part of the file, so that the other parts are checked as well. */
    void check(YamlValue source, Runnable part) {
        try {
            part.run();
        } catch (ManifestProblem problem) {
            problems.add(problem);
        } catch (StatusRuntimeException e) {
            if (!REFUSALS.contains(e.getStatus().getCode())) {
                throw e;
            }
            problems.add(source.problem(ErrorMessageFormatter.of(e)));
        }
    }

    void refuse(YamlValue source, String problem) {
        problems.add(source.problem(problem));
    }

    List<ManifestProblem> problems() {
        return problems.stream()
                .map(problem -> new ManifestProblem(problem.line(), redact(String.valueOf(problem.getMessage()))))
                .toList();
    }

    /** Shows the reference instead of its value in changes and problems, also in those that the server reports. */
    void hide(String value, String reference) {
        hidden.put(value, reference);
    }

    private String redact(String text) {
        String shown = text;
        for (Map.Entry<String, String> entry : hidden.entrySet()) {
            shown = shown.replace(entry.getKey(), entry.getValue());
        }
        return shown;
    }

    void checkEach(YamlValue map, BiConsumer<String, YamlValue> entry) {
        check(map, () -> map.fields().forEach((name, value) -> check(value, () -> entry.accept(name, value))));
    }

    /** Returns the fields that are known and valid. The word {@code none} unsets a field. */
    Map<String, Object> read(YamlValue entry, List<String> known, BiFunction<String, YamlValue, Object> reader) {
        Map<String, Object> fields = new LinkedHashMap<>();
        checkEach(entry, (name, value) -> {
            if (!known.contains(name)) {
                throw value.problem("unknown field '" + name + "'. Known here: " + String.join(", ", known));
            }
            fields.put(name, value.is("none") ? UNSET : reader.apply(name, value));
        });
        return fields;
    }

    /**
     * Returns whether something that the file omits is deleted.
     *
     * @param protection the reason why it must stay, or empty
     */
    boolean prunes(String subject, String protection) {
        if (prune && protection.isEmpty()) {
            return true;
        }
        kept.add(protection.isEmpty() ? subject : subject + " (" + protection + ")");
        return false;
    }

    /** Returns the declared fields, and those present ones that the file omits and that are not pruned. */
    Map<String, Object> merge(
            String subject,
            @Nullable Map<String, Object> present,
            Map<String, Object> declared,
            Predicate<String> isProtected) {
        Map<String, Object> merged = map(declared);
        map(present).forEach((name, value) -> {
            if (!declared.containsKey(name)
                    && !prunes(name + " of " + subject, isProtected.test(name) ? "never pruned" : "")) {
                merged.put(name, value);
            }
        });
        return withoutUnset(merged);
    }

    /**
     * Records the difference, and returns whether there is one.
     *
     * @param before null if the subject does not exist
     */
    boolean compare(String subject, @Nullable Map<String, Object> before, Map<String, Object> after) {
        if (after.equals(before)) {
            return false;
        }
        List<String> details = new ArrayList<>();
        describeFields("", map(before), after, details);
        changes.add(new ManifestReport.Change(
                before == null ? ManifestReport.Kind.CREATE : ManifestReport.Kind.UPDATE,
                redact(subject),
                details.stream().map(this::redact).toList()));
        return true;
    }

    /** Like {@link #compare}, for a subject that has a secret. */
    boolean compare(
            String subject, @Nullable Map<String, Object> before, Map<String, Object> after, boolean hasNewSecret) {
        Map<String, Object> shown = map(after);
        if (hasNewSecret) {
            shown.put("secret", before == null ? "(hidden)" : "(replaced)");
        }
        return compare(subject, before, shown);
    }

    /** @param loss the data that a change deletes for good, or an empty text */
    void noteLoss(String subject, String loss) {
        if (!loss.isEmpty()) {
            losses.add(subject + ": " + loss);
        }
    }

    void delete(String subject) {
        changes.add(new ManifestReport.Change(ManifestReport.Kind.DELETE, subject, List.of()));
    }

    static Set<String> changedFields(Map<String, Object> before, Map<String, Object> after) {
        Set<String> names = new LinkedHashSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
        return names;
    }

    private static void describeFields(
            String path, Map<String, Object> before, Map<String, Object> after, List<String> lines) {
        for (String name : changedFields(before, after)) {
            Object from = before.get(name);
            Object to = after.get(name);
            if (from instanceof Map && to instanceof Map) {
                describeFields(path + name + ".", map(from), map(to), lines);
                continue;
            }
            int known = lines.size();
            describeItems("- " + path + name, list(from), list(to), lines);
            describeItems("+ " + path + name, list(to), list(from), lines);
            if (lines.size() == known) {
                lines.add("~ " + path + name + ": " + toLine(to == null ? "none" : to));
            }
        }
    }

    private static void describeItems(String start, List<Object> items, List<Object> others, List<String> lines) {
        items.stream().filter(item -> !others.contains(item)).forEach(item -> lines.add(start + ": " + toLine(item)));
    }

    void add(Phase phase, YamlValue source, Runnable work) {
        steps.add(new Step(phase, source, work));
    }

    /** Ends at the first failure. Each step leaves a state from which the next plan continues. */
    void execute() {
        steps.sort(Comparator.comparing(Step::phase));
        for (Step step : steps) {
            try {
                step.work().run();
            } catch (StatusRuntimeException | CommandFailure e) {
                throw step.source().problem(redact(ErrorMessageFormatter.of(e)));
            }
        }
    }

    ManifestReport report(boolean dryRun) {
        return new ManifestReport(dryRun, changes, kept, losses);
    }
}
