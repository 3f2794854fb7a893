package dev.anvil.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@RunsIn(Level.CI)
class FuzzedParserTest {
    /** Every input of the corpus, with parts that are repeated up to 8,192 times. */
    @ParameterizedTest
    @EnumSource
    void parserKeepsItsLimits(FuzzedParser parser) throws IOException {
        SoftAssertions failures = new SoftAssertions();
        for (Path file : Corpus.of(parser)) {
            for (int log2 : new int[] {0, 5, 10, 13}) {
                FuzzedInput input = FuzzedInput.of(FuzzedInput.encode(parser, log2, Files.readAllBytes(file)));
                failures.assertThatCode(input::check)
                        .as("%s with %d repetitions", file.getFileName(), input.repetitions())
                        .doesNotThrowAnyException();
            }
        }
        failures.assertAll();
    }

    @Test
    void partsBetweenControlCharactersAreRepeated() {
        byte[] content = "<\u000ea\u000f>\u000eb".getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        assertThat(FuzzedInput.of(FuzzedInput.encode(FuzzedParser.URL, 2, content))
                        .expanded())
                .asString()
                .isEqualTo("<aaaa>\u000eb");
    }
}
