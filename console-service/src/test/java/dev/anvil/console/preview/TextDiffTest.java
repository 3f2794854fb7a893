package dev.anvil.console.preview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Seed;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TextDiffTest {
    private static List<String> diff(String before, String after) {
        return TextDiff.of(before, after).orElseThrow().stream()
                .map(line -> line.change() + " " + line.text())
                .toList();
    }

    private static String numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).collect(Collectors.joining("\n"));
    }

    @Test
    void showsChangedLinesWithTheirSurroundings() {
        assertThat(diff(numbers(20), numbers(20).replace("\n9\n", "\nnine\n")))
                .containsExactly(
                        "SKIPPED 6",
                        "SAME 6",
                        "SAME 7",
                        "SAME 8",
                        "REMOVED 9",
                        "ADDED nine",
                        "SAME 10",
                        "SAME 11",
                        "SAME 12",
                        "SKIPPED 7");
        assertThat(diff("", "a")).containsExactly("ADDED a");
        assertThat(diff("a\nb", "b")).containsExactly("REMOVED a", "SAME b");
    }

    @Test
    void theChangesLeadFromOneTextToTheOther() {
        Random random = Seed.random();
        for (int run = 0; run < 500; run++) {
            // Short and different texts, so that no line is skipped.
            List<String> before = letters(random);
            List<String> after =
                    Stream.concat(Stream.of("new"), letters(random).stream()).toList();
            List<TextDiff.Line> lines = TextDiff.of(String.join("\n", before), String.join("\n", after))
                    .orElseThrow();
            assertThat(without(TextDiff.LineChange.ADDED, lines)).isEqualTo(before);
            assertThat(without(TextDiff.LineChange.REMOVED, lines)).isEqualTo(after);
        }
    }

    private static List<String> letters(Random random) {
        return random.ints(1 + random.nextInt(4), 'a', 'd')
                .mapToObj(Character::toString)
                .toList();
    }

    private static List<String> without(TextDiff.LineChange change, List<TextDiff.Line> lines) {
        return lines.stream()
                .filter(line -> line.change() != change)
                .map(TextDiff.Line::text)
                .toList();
    }

    @Test
    void longTextsAreComparedUpToAThousandChanges() {
        String before = numbers(50_002);
        String after = before.replace("00\n", "00 changed\n");
        assertThat(diff(before, after))
                .filteredOn(line -> line.startsWith("ADDED"))
                .hasSize(500);
        assertThat(TextDiff.of(before, after + "\nmore")).isEmpty();
        assertThat(TextDiff.of("a\n".repeat(130_000), "b\n".repeat(130_000))).isEmpty();
    }

    @Test
    void textsWithTooManyChangesAreNotCompared() {
        assertThat(TextDiff.of(numbers(600), numbers(1_200).replace("\n", "\n#")))
                .isEmpty();
    }
}
