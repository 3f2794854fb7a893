package dev.anvil.console.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.anvil.console.page.ProblemException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.util.LinkedMultiValueMap;

class SettingFormConverterTest {
    @Test
    void deliveryOfLogsIsAddedToAPolicyOnce() {
        Map<String, Object> policy = AwsCliJson.parse("{\"Statement\": {\"Sid\": \"earlier\"}}");
        var form = new LinkedMultiValueMap<>(Map.of("target", List.of("logs"), "prefix", List.of("photos/")));

        String once = AwsCliJson.write(SettingFormConverter.allowLogs(policy, "photos", form));
        Map<String, Object> twice = SettingFormConverter.allowLogs(AwsCliJson.parse(once), "photos", form);

        assertThat(once).contains("earlier", "\"arn:aws:s3:::logs/photos/*\"", "\"arn:aws:s3:::photos\"");
        assertThat(SettingSummaries.of(BucketSettingDocument.POLICY, twice, false))
                .isEqualTo("2 statements");
    }

    @Test
    void formsKeepThePartsOfADocumentThatTheyDoNotShow() {
        var form = new LinkedMultiValueMap<>(Map.of("index", List.of("start.html"), "remove", List.of("0")));

        assertThat(SettingFormConverter.apply(
                        BucketSettingDocument.WEBSITE, Map.of("RoutingRules", List.of("rule")), form))
                .containsOnlyKeys("RoutingRules", "IndexDocument");
        assertThat(SettingFormConverter.apply(
                        BucketSettingDocument.EVENTS,
                        Map.of("QueueConfigurations", List.of("a"), "TopicConfigurations", List.of("b")),
                        form))
                .containsOnlyKeys("TopicConfigurations");
    }

    @Test
    void formWithoutAPolicyIsRefused() {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() ->
                        SettingFormConverter.apply(BucketSettingDocument.POLICY, Map.of(), new LinkedMultiValueMap<>()))
                .withMessageContaining("The form has no policy");
    }

    @Test
    void keysOfClientsCanBeBlockedWithoutADefaultEncryption() {
        var form = new LinkedMultiValueMap<>(Map.of("algorithm", List.of(""), "blockCustomerKeys", List.of("true")));

        Map<String, Object> document = SettingFormConverter.apply(BucketSettingDocument.ENCRYPTION, Map.of(), form);

        assertThat(AwsCliJson.write(document))
                .contains("BlockedEncryptionTypes", "SSE-C")
                .doesNotContain("ByDefault");
        assertThat(SettingSummaries.of(BucketSettingDocument.ENCRYPTION, document, false))
                .isEqualTo("Only when the upload asks for it; keys of the client are refused");
    }
}
