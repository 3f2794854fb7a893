package dev.anvil.testkit.run;

import dev.anvil.testkit.Level;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tests of one call of Maven: those of these classes or methods that belong to one of the levels.
 *
 * @param expected the modules, classes and methods of which at least one test must run
 */
record Selection(List<Level> levels, List<MavenModule> modules, List<String> tests, List<String> expected) {
    static Selection of(List<Level> levels, List<MavenModule> all) {
        List<MavenModule> modules = all.stream()
                .filter(module -> levels.stream().anyMatch(module.levels()::contains))
                .toList();
        return new Selection(
                levels,
                // The formatting is checked in every module.
                levels.contains(Level.RULES) ? all : modules,
                modules.stream()
                        .flatMap(module -> module.testClasses().stream())
                        .toList(),
                modules.stream().map(MavenModule::folder).toList());
    }

    /**
     * Selects modules, classes and methods. Without a level, a class runs whatever its level is, but a module runs
     * without its long checks.
     */
    static Selection named(List<String> names, List<Level> levels, List<MavenModule> all) {
        List<MavenModule> modules = new ArrayList<>();
        List<String> tests = new ArrayList<>();
        boolean hasModule = false;
        for (String name : names) {
            String className = name.split("[#$]", -1)[0];
            List<MavenModule> found = all.stream()
                    .filter(module ->
                            module.folder().equals(name) || module.testClasses().contains(className))
                    .toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException("there is no module or test class " + name);
            }
            boolean isModule = found.getFirst().folder().equals(name);
            hasModule |= isModule;
            modules.addAll(found);
            tests.addAll(isModule ? found.getFirst().testClasses() : List.of(name));
        }
        List<Level> byDefault = hasModule ? List.of(Level.RULES, Level.QUICK, Level.CI) : List.of(Level.values());
        return new Selection(
                levels.isEmpty() ? byDefault : levels,
                modules.stream().distinct().toList(),
                tests,
                names);
    }

    /** Selects all tests of some of the modules. */
    Selection only(Predicate<MavenModule> condition) {
        return of(levels, modules.stream().filter(condition).toList());
    }

    Selection withoutTests() {
        return new Selection(levels, modules, List.of(), List.of());
    }

    /** A misspelt method, or a module whose tests Maven has left out, must not pass unnoticed. */
    List<String> withoutResults(Path folder) throws IOException {
        List<Result> results = Result.readAll(folder);
        List<String> missing = new ArrayList<>();
        for (String name : expected) {
            boolean isModule =
                    modules.stream().anyMatch(module -> module.folder().equals(name));
            if (isModule
                    ? Result.readAll(folder.resolve(name)).isEmpty()
                    : results.stream().map(Result::test).noneMatch(selectedBy(name))) {
                missing.add(name);
            }
        }
        return missing;
    }

    /** Maven allows * in the names of methods, and joins several with +. A class can also fail as a whole. */
    private static Predicate<String> selectedBy(String name) {
        String[] parts = name.split("#", 2);
        String rest = parts.length == 1
                ? "[#$].*"
                : "#(" + parts[1].replace("*", ".*").replace('+', '|') + ")";
        return Pattern.compile(Pattern.quote(parts[0]) + "(" + rest + ")?").asMatchPredicate();
    }

    List<String> mavenOptions() {
        Predicate<String> isIntegrationTest = Pattern.compile("^\\w+IT\\b").asPredicate();
        return List.of(
                "--projects=" + modules.stream().map(MavenModule::folder).collect(Collectors.joining(",")),
                "--also-make",
                "-D" + Level.PROPERTY + "="
                        + levels.stream().map(Level::toString).collect(Collectors.joining(",")),
                // Without the names, Maven would start JVMs for the tests of all modules that it builds.
                "-Dtest=" + testsThat(isIntegrationTest.negate()),
                "-Dit.test=" + testsThat(isIntegrationTest),
                "-Dsurefire.failIfNoSpecifiedTests=false",
                "-Dfailsafe.failIfNoSpecifiedTests=false");
    }

    private String testsThat(Predicate<String> condition) {
        String names = tests.stream().filter(condition).distinct().collect(Collectors.joining(","));
        return names.isEmpty() ? "none" : names;
    }
}
