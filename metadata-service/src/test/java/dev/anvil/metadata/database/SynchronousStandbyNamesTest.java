package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SynchronousStandbyNamesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|0|a|false",
                "*|1|a|true",
                "a, B|1|b|true",
                "any_2, b|1|any_2|true",
                "2(a,b)|2|c|false",
                "FIRST 2 (a, b, c)|2|C|true",
                "ANY 1 (\"db-1\",\"db-2\")|1|db-2|true",
                "any 3(*)|3|a|true",
                "\"2 (a, \"\"b)\"|1|2 (a, \"b)|true"
            })
    void readsEveryFormOfTheSetting(String setting, int quorum, String name, boolean included) {
        SynchronousStandbyNames names = SynchronousStandbyNames.parse(setting);
        assertThat(names.quorum()).isEqualTo(quorum);
        assertThat(names.includes(name)).isEqualTo(included);
    }
}
