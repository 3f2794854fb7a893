package dev.anvil.gateway.background.event;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.broker.Publisher;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EventTargetTest {
    private static final Map<String, StoredSettingSchema<?>> TYPES =
            Map.of("kafka", EventTarget.Kafka.TYPE, "nats", EventTarget.Nats.TYPE, "amqp", EventTarget.Amqp.TYPE);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "kafka | topic=t | servers is ''",
                "kafka | servers=a:1,b topic=t | servers is 'b'",
                "kafka | servers=a:65536 topic=t | servers is 'a:65536'",
                "kafka | servers=a:1 topic=a/b | topic is 'a/b'",
                "kafka | servers=a:1 topic=t tls=yes | tls is 'yes'",
                "kafka | servers=a:1 topic=t mechanism=GSSAPI | mechanism is 'GSSAPI'",
                "kafka | servers=a:1 topic=t password=hush | give both user and password",
                "nats  | servers=a:1 subject=events.> | subject is 'events.>'",
                "nats  | servers=a:1 subject=s user=u password=hush token=hush | either a user or a token",
                "amqp  | servers=amqp://u:hush@a:1 exchange=e | servers is '...@a:1'",
                "amqp  | servers=a:1 | routing-key is ''"
            })
    void anInvalidFieldIsNamedWithoutSecrets(String type, String fields, String message) {
        assertThatThrownBy(() -> Objects.requireNonNull(TYPES.get(type)).parse(setting(type, fields)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hush");
    }

    @ParameterizedTest
    @CsvSource({"kafka, topic=t", "nats, subject=s", "amqp, exchange=e"})
    void noClientConnectsToALocalAddress(String type, String destination) {
        EventTarget target = (EventTarget) Objects.requireNonNull(TYPES.get(type))
                .parse(setting(type, "servers=127.0.0.1:1,[::1]:1 " + destination));
        try (Publishers publishers = new Publishers(
                new EventSettings(List.of(), ""),
                LocalAddressFilter.allowing(Set.of(), SystemDefaultDnsResolver.INSTANCE))) {
            assertThatThrownBy(() -> publishers.publish(target, new Publisher.Message("id", "key", "{}")))
                    .hasMessageContaining("ANVIL_ALLOWED_LOCAL_HOSTS");
        }
    }

    private static StoredSetting setting(String type, String fields) {
        return new StoredSetting(
                type + "/orders",
                Stream.of(fields.split(" ", -1))
                        .map(field -> field.split("=", 2))
                        .collect(Collectors.toMap(field -> field[0], field -> field[1])));
    }
}
