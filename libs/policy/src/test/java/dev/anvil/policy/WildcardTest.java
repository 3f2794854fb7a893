package dev.anvil.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Seed;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WildcardTest {
    /** Compares the matcher with a naive implementation. */
    @Test
    void matchesLikeTheReferenceImplementation() {
        Random random = Seed.random();
        int matched = 0;
        for (int i = 0; i < 50_000; i++) {
            String pattern = text(random, "aab\u00e9*?", 8);
            String text = text(random, "aab\u00e9", 10);
            boolean expected = matches(pattern, text);
            matched += expected ? 1 : 0;
            assertThat(Wildcard.matches(pattern, text))
                    .as("%s of %s", pattern, text)
                    .isEqualTo(expected);
        }
        assertThat(matched).isGreaterThan(1_000);
    }

    /** Tests parts of patterns that are longer than a machine word. */
    @ParameterizedTest
    @CsvSource({"63", "64", "65", "128", "129", "500"})
    void matchesLongLiteralParts(int length) {
        String part = "a".repeat(length - 1) + "b";
        String holes = part.replace("aaaa", "a??a");
        String text = "a".repeat(300) + part + "c";
        for (String pattern :
                new String[] {"*" + part + "*", "*" + holes + "*", "a*" + part + "*c", "*" + part + "?"}) {
            assertThat(Wildcard.matches(pattern, text)).as(pattern).isTrue();
            assertThat(Wildcard.matches(pattern, text.replace('b', 'a')))
                    .as(pattern)
                    .isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "b/*, true, true",
        "b*, true, true",
        "*, true, true",
        "b/a*, true, false",
        "b/*a, true, false",
        "b?*, true, true",
        "b/?, true, false",
        "b/, false, false",
        "b, false, false",
        "c/*, false, false",
        "b/a, true, false"
    })
    void determinesWhetherSomeOrAllKeysOfABucketMatch(String pattern, boolean some, boolean all) {
        assertThat(Wildcard.of(pattern).matchesSomeWithPrefix("b/")).isEqualTo(some);
        assertThat(Wildcard.of(pattern).matchesAllWithPrefix("b/")).isEqualTo(all);
    }

    @Test
    void quotedTextMatchesItselfOnly() {
        assertThat(Wildcard.matches("a" + Wildcard.quote("*?\0"), "a*?\0")).isTrue();
        assertThat(Wildcard.matches("a" + Wildcard.quote("*"), "abc")).isFalse();
        assertThat(Wildcard.matches("a" + Wildcard.quote("?"), "ab")).isFalse();
    }

    private static String text(Random random, String letters, int max) {
        StringBuilder text = new StringBuilder();
        for (int length = random.nextInt(max + 1); length > 0; length--) {
            text.append(letters.charAt(random.nextInt(letters.length())));
        }
        return text.toString();
    }

    private static boolean matches(String pattern, String text) {
        if (pattern.isEmpty()) {
            return text.isEmpty();
        }
        char first = pattern.charAt(0);
        String rest = pattern.substring(1);
        if (first == '*') {
            return matches(rest, text) || !text.isEmpty() && matches(pattern, text.substring(1));
        }
        return !text.isEmpty() && (first == '?' || first == text.charAt(0)) && matches(rest, text.substring(1));
    }
}
