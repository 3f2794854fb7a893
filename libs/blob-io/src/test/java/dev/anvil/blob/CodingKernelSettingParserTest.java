package dev.anvil.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.setting.InvalidSettingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CodingKernelSettingParserTest {
    @ParameterizedTest
    @ValueSource(strings = {"JAVA", "words", " Table ", "VECTOR"})
    void selectsTheConfiguredCoder(String value) {
        assertThat(CodingKernelSettingParser.coding(value).name()).isEqualTo("java");
    }

    @Test
    void unknownCoderIsRefusedWithTheListOfKnownOnes() {
        assertThatThrownBy(() -> CodingKernelSettingParser.coding("isal"))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("ANVIL_CODER is 'isal': give AUTO, ISA_L or JAVA");
    }
}
