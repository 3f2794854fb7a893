package dev.anvil.console.bucket;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.anvil.console.page.ProblemException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.util.LinkedMultiValueMap;

class SettingFormConverterTest {
    @Test
    void formWithoutAPolicyIsRefused() {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() ->
                        SettingFormConverter.apply(BucketSettingDocument.POLICY, Map.of(), new LinkedMultiValueMap<>()))
                .withMessageContaining("The form has no policy");
    }
}
