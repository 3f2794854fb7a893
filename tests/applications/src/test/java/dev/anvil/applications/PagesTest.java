package dev.anvil.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pages promise only what the tests run. */
@RunsIn(Level.CI)
class PagesTest {
    private static final String TABLE_HEADER = """
            | program | version | S3 library | tested in |
            | --- | --- | --- | --- |
            """;

    @Test
    void tableOfTestedProgramsIsThatOfTheTests() throws IOException {
        Path readme = Page.FOLDER.resolve("README.md");
        String text = Files.readString(readme);
        assertThat(text).contains(TABLE_HEADER);
        int start = text.indexOf(TABLE_HEADER) + TABLE_HEADER.length();
        String expected = text.substring(0, start)
                + Program.all().stream().map(PagesTest::row).collect(Collectors.joining())
                + text.substring(text.indexOf("\n\n", start - 1) + 1);
        if (Boolean.getBoolean("anvil.golden.update")) {
            Files.writeString(readme, expected);
        }
        assertThat(readme)
                .as("to update the table, run: ./anvil test PagesTest -Danvil.golden.update=true")
                .hasContent(expected);
    }

    private static String row(Program program) {
        return "| [%s](%s) | %s | %s | %s |\n"
                .formatted(
                        program.title(),
                        program.page().fileName(),
                        program.version(),
                        program.library(),
                        program.part() == Program.Part.QUICK ? "every build" : "long check");
    }

    static List<Page> pages() throws IOException {
        return fileNames(Page.FOLDER).stream()
                .filter(name -> !name.equals("README.md"))
                .map(Page::new)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyBlockWithATitleIsUsedByAScript(Page page) throws IOException {
        StringBuilder commands = new StringBuilder();
        for (Program program : Program.all()) {
            if (program.page().equals(page)) {
                commands.append(Files.readString(program.script()));
            }
        }
        assertThat(page.blocks())
                .as("blocks with a title")
                .isNotEmpty()
                .hasSize(page.text().split("```.*title=", -1).length - 1);
        assertThat(page.blocks().keySet())
                .filteredOn(title -> !commands.toString().contains(title))
                .as("blocks of %s that no script of its programs names", page.fileName())
                .isEmpty();
    }

    @Test
    void everyScriptBelongsToOneProgram() throws IOException {
        assertThat(fileNames(Program.MODULE.resolve("programs")))
                .filteredOn(name -> name.endsWith(".sh"))
                .containsExactlyInAnyOrderElementsOf(Program.all().stream()
                        .map(program -> program.script().getFileName().toString())
                        .toList());
    }

    @Test
    void packagesArePinnedExceptThoseOfDebian() throws IOException {
        assertThat(Program.all())
                .flatMap(Program::packages)
                .allMatch(name -> name.matches("debian:[^=]+|(pypi|conda|npm|go|maven):[^=]+=[^=]+"));
    }

    private static List<String> fileNames(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
