package dev.anvil.testkit.run;

import dev.anvil.testkit.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A module as its sources describe it, so that a run need not build modules in which it has nothing to do.
 *
 * @param testClasses the simple names of its test classes
 * @param levels all levels to which one of its tests may belong
 */
record MavenModule(String folder, String artifactId, List<String> testClasses, Set<Level> levels) {
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final Pattern ARTIFACT = Pattern.compile("</parent>.*?<artifactId>(.+?)<", Pattern.DOTALL);
    private static final Pattern TEST_FILE = Pattern.compile("(\\w+(?:Test|IT))\\.java");
    private static final Pattern RUNS_IN = Pattern.compile("@RunsIn\\((.+?)\\)", Pattern.DOTALL);
    private static final Pattern LEVEL = Pattern.compile("\\b[A-Z_]+\\b");

    static List<MavenModule> readAll(Path root) throws IOException {
        List<MavenModule> modules = new ArrayList<>();
        for (Matcher module = MODULE.matcher(Files.readString(root.resolve("pom.xml"))); module.find(); ) {
            modules.add(read(root, module.group(1)));
        }
        return modules;
    }

    boolean isInTests() {
        return folder.startsWith("tests/");
    }

    private static MavenModule read(Path root, String folder) throws IOException {
        Path module = root.resolve(folder);
        List<String> testClasses = new ArrayList<>();
        Set<Level> levels = EnumSet.noneOf(Level.class);
        for (Path file : filesIn(module.resolve("src/test/java"))) {
            String source = Files.readString(file);
            RUNS_IN.matcher(source)
                    .results()
                    .flatMap(annotation -> LEVEL.matcher(annotation.group(1)).results())
                    .forEach(level -> levels.add(Level.valueOf(level.group())));
            Matcher name = TEST_FILE.matcher(file.getFileName().toString());
            if (name.matches()) {
                testClasses.add(name.group(1));
                if (!source.contains("\n@RunsIn(")) {
                    levels.add(Level.QUICK);
                }
            }
        }
        String artifactId = ARTIFACT.matcher(Files.readString(module.resolve("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        return new MavenModule(folder, artifactId, testClasses, levels);
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
