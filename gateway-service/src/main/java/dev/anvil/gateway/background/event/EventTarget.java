package dev.anvil.gateway.background.event;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.broker.Broker;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The settings of a webhook or a message broker. They do not load the library of its client. */
sealed interface EventTarget permits EventSettings.Webhook, EventTarget.Kafka, EventTarget.Nats, EventTarget.Amqp {
    /** Returns the name of the setting, such as {@code kafka/orders}. */
    String id();

    /** Returns names with commas between them, or {@code *}. A variable may be blank, which means {@code default}. */
    String tenants();

    /** Returns whether the tenant may send events, which the target receives with the operator's credentials. */
    default boolean isOpenTo(String tenant) {
        return Stream.of((tenants().isBlank() ? "default" : tenants()).split(",", -1))
                .map(String::strip)
                .anyMatch(name -> name.equals("*") || name.equals(tenant));
    }

    /** A topic of Kafka. The mechanism is that of SASL, and is used if there is a user. */
    record Kafka(String id, String tenants, Broker broker, String topic, String mechanism) implements EventTarget {
        static final String PLAIN = "PLAIN";
        static final StoredSettingSchema<Kafka> TYPE = BrokerSettings.schema(
                "kafka",
                List.of("topic", "mechanism"),
                setting -> new Kafka(
                        setting.name(),
                        setting.field("tenants"),
                        BrokerSettings.of(setting),
                        setting.field("topic"),
                        setting.fields().getOrDefault("mechanism", PLAIN).toUpperCase(Locale.ROOT)));

        public Kafka {
            throwIf(
                    !topic.matches("[A-Za-z0-9._-]{1,249}"),
                    "topic",
                    topic,
                    "give a name of letters, digits, '.', '-' and '_'");
            throwIf(
                    !Set.of(PLAIN, "SCRAM-SHA-256", "SCRAM-SHA-512").contains(mechanism),
                    "mechanism",
                    mechanism,
                    "give plain, scram-sha-256 or scram-sha-512");
        }
    }

    /** A subject that a stream of NATS JetStream stores. */
    record Nats(String id, String tenants, Broker broker, String subject, String token) implements EventTarget {
        static final StoredSettingSchema<Nats> TYPE = BrokerSettings.schema(
                "nats",
                List.of("subject", "token"),
                setting -> new Nats(
                        setting.name(),
                        setting.field("tenants"),
                        BrokerSettings.of(setting),
                        setting.field("subject"),
                        setting.field("token")));

        public Nats {
            throwIf(
                    !subject.matches("(?=.{1,255}$)[\\w-]+(\\.[\\w-]+)*"),
                    "subject",
                    subject,
                    "give a subject without wildcards, such as anvil.events");
            throwIf(
                    !token.isEmpty() && !broker.user().isEmpty(),
                    "user",
                    broker.user(),
                    "give either a user or a token");
        }

        /** Does not contain the token. */
        @Override
        public String toString() {
            return id;
        }
    }

    /** An exchange of AMQP 0-9-1. The one without a name routes to the queue that the routing key names. */
    record Amqp(String id, String tenants, Broker broker, String virtualHost, String exchange, String routingKey)
            implements EventTarget {
        private static final String NAME = "[ -~]{0,255}";
        private static final String NAME_ADVICE = "give at most 255 printable ASCII characters";

        static final StoredSettingSchema<Amqp> TYPE = BrokerSettings.schema(
                "amqp",
                List.of("exchange", "routing-key", "vhost"),
                setting -> new Amqp(
                        setting.name(),
                        setting.field("tenants"),
                        BrokerSettings.of(setting),
                        setting.fields().getOrDefault("vhost", "/"),
                        setting.field("exchange"),
                        setting.field("routing-key")));

        public Amqp {
            throwIf(!virtualHost.matches(NAME), "vhost", virtualHost, NAME_ADVICE);
            throwIf(!exchange.matches(NAME), "exchange", exchange, NAME_ADVICE);
            throwIf(!routingKey.matches(NAME), "routing-key", routingKey, NAME_ADVICE);
            throwIf(
                    exchange.isEmpty() && routingKey.isEmpty(),
                    "routing-key",
                    routingKey,
                    "give the name of a queue, or an exchange");
        }
    }
}
