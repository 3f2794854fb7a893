package dev.anvil.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run can be repeated only if its tests take their random choices from its seed, or from a constant. */
@RunsIn(Level.RULES)
class SeedsTest {
    /** {@code SecureRandom} and UUIDs remain for keys and for names that must differ between runs. */
    private static final Pattern UNSEEDED = Pattern.compile(String.join(
            "|",
            "new (Splittable)?Random\\(\\s*(\\)|System\\.)",
            "\\b(Splittable)?Random::new",
            "ThreadLocalRandom",
            "Math\\.random\\(",
            "RandomGenerator\\.(getDefault|of)\\(",
            "shuffle\\(\\w+\\)",
            "(?i:seed) = [^;]*(nanoTime|currentTimeMillis)",
            "\"anvil\\.seed\""));

    @Test
    void testsHaveNoOtherSourceOfRandomness() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : Sources.all()) {
            if (file.toString().contains("/src/test/java/") && !file.endsWith("SeedsTest.java")) {
                UNSEEDED.matcher(Files.readString(file))
                        .results()
                        .forEach(match -> found.add(file.getFileName() + ": " + match.group()));
            }
        }
        assertThat(found).as("use Seed.random() or @SeededTest instead").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new Random()",
                "new SplittableRandom(System.nanoTime())",
                "Collections.shuffle(keys);",
                "long seed = System.nanoTime();"
            })
    void recognizesUnseededChoices(String code) {
        assertThat(code).containsPattern(UNSEEDED);
    }
}
