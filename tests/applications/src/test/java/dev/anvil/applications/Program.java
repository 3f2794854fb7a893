package dev.anvil.applications;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A line of {@code programs.txt}.
 *
 * @param packages such as {@code pypi:boto3=1.45.8}; the first one is the program itself
 * @param expectedRefusals such as {@code PutObject:PreconditionFailed}
 */
record Program(
        String name,
        Part part,
        String title,
        String library,
        Page page,
        List<String> packages,
        List<String> expectedRefusals) {
    /** Maven runs the tests in the folder of the module. */
    static final Path MODULE = Path.of("").toAbsolutePath();

    enum Part {
        QUICK,
        LONG
    }

    static List<Program> all() throws IOException {
        return Files.readAllLines(MODULE.resolve("programs.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Program::parse)
                .toList();
    }

    /** The selection is {@code quick}, {@code all}, or names that are separated by commas. */
    static List<Program> select(String selection) throws IOException {
        List<Program> all = all();
        return switch (selection) {
            case "all" -> all;
            case "quick" ->
                all.stream().filter(program -> program.part == Part.QUICK).toList();
            default ->
                Stream.of(selection.split(",")).map(name -> named(name, all)).toList();
        };
    }

    private static Program named(String name, List<Program> all) {
        return all.stream()
                .filter(program -> program.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no program '" + name + "'. Choose quick, all, or some of " + all));
    }

    private static Program parse(String line) {
        String[] columns = line.strip().split("\\s*\\|\\s*");
        if (columns.length != 6 && columns.length != 7) {
            throw new IllegalArgumentException("A line of programs.txt must have 6 or 7 columns: " + line);
        }
        return new Program(
                columns[0],
                Part.valueOf(columns[1].toUpperCase(Locale.ROOT)),
                columns[2],
                columns[3],
                new Page(columns[4]),
                List.of(columns[5].split(" +")),
                columns.length == 7 ? List.of(columns[6].split(" +")) : List.of());
    }

    Path script() {
        return MODULE.resolve("programs").resolve(name + ".sh");
    }

    String version() {
        String first = packages.getFirst();
        return first.startsWith("debian:") ? "of Debian" : first.substring(first.indexOf('=') + 1);
    }

    @Override
    public String toString() {
        return name;
    }
}
