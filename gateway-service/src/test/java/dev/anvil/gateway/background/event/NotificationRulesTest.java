package dev.anvil.gateway.background.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.memory.MemoryMetadata;
import dev.anvil.s3.error.S3ErrorException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NotificationRulesTest {
    private static final String RULE = """
            <NotificationConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/">
              <QueueConfiguration>
                <Id>images</Id>
                <Queue>arn:minio:sqs::thumbnails:webhook</Queue>
                <Event>s3:ObjectCreated:*</Event>
                <Event>s3:ObjectRemoved:Delete</Event>
                <Filter><S3Key>
                  <FilterRule><Name>prefix</Name><Value>in/</Value></FilterRule>
                  <FilterRule><Name>Suffix</Name><Value>.jpg</Value></FilterRule>
                </S3Key></Filter>
              </QueueConfiguration>
            </NotificationConfiguration>""";

    @ParameterizedTest
    @CsvSource({
        "ObjectCreated:Put,                  in/cat.jpg,  true",
        "ObjectCreated:Post,                 in/cat.jpg,  true",
        "ObjectCreated:Copy,                 in/cat.jpg,  true",
        "ObjectCreated:PutRetention,         in/cat.jpg,  false",
        "ObjectRemoved:Delete,               in/cat.jpg,  true",
        "ObjectRemoved:DeleteMarkerCreated,  in/cat.jpg,  false",
        "ObjectCreated:Put,                  out/cat.jpg, false",
        "ObjectCreated:Put,                  in/cat.png,  false"
    })
    void rulesSelectEventsByTypeAndKey(String type, String key, boolean matches) {
        assertThat(parse(RULE).rules()).singleElement().returns(matches, rule -> rule.matches(type, key));
    }

    @ParameterizedTest
    @CsvSource({
        "arn:minio:sqs::thumbnails:webhook",
        "arn:minio:sqs:us-east-1:thumbnails:webhook",
        "arn:aws:sns:us-east-1:111122223333:thumbnails"
    })
    void arnsNameTheWebhook(String arn) {
        NotificationRule rule = new NotificationRule("", "", "", arn, List.of(), "", "");
        assertThat(rule.target()).isEqualTo("webhook/thumbnails");
    }

    @ParameterizedTest
    @CsvSource({
        "s3:ObjectCreated:*, s3:ObjectRestore:Post",
        "s3:ObjectCreated:*, s3:Replication:*",
        "s3:ObjectCreated:*, s3:Replication:OperationFailedReplication",
        "s3:ObjectCreated:*, s3:TestEvent",
        "<Queue>arn:minio:sqs::thumbnails:webhook</Queue>, ''",
        "QueueConfiguration, EventBridgeConfiguration",
        "prefix, infix"
    })
    void refusesWhatItDoesNotSupport(String text, String replacement) {
        assertThatThrownBy(() -> parse(RULE.replace(text, replacement))).isInstanceOf(S3ErrorException.class);
    }

    @Test
    void refusesUnknownWebhooks() {
        EventTargets webhooks = new EventTargets(
                List.of(),
                MemoryMetadata.settings(
                        () -> List.of(new StoredSetting("webhook/orders", Map.of("url", "https://example.com"))),
                        () -> 0));
        assertThatThrownBy(() -> webhooks.requireAll(parse(RULE), "default")).isInstanceOf(S3ErrorException.class);
    }

    @Test
    void refusesLongIdsAndRulesThatCouldNotBeReadAgain() {
        NotificationRules longId = parse(RULE.replace("images", "i".repeat(256)));
        NotificationRules fullWithoutId = parse("<NotificationConfiguration><QueueConfiguration><Queue>shop</Queue>"
                + "<Event>s3:ObjectAcl:Put</Event>".repeat(4_093)
                + "</QueueConfiguration></NotificationConfiguration>");

        assertThatThrownBy(longId::requireWithinLimits).hasMessageContaining("at most 255");
        assertThatThrownBy(fullWithoutId::requireWithinLimits).hasMessageContaining("too large");
    }

    private static NotificationRules parse(String document) {
        return NotificationRules.parse(document.getBytes(StandardCharsets.UTF_8));
    }
}
