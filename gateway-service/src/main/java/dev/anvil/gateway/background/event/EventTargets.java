package dev.anvil.gateway.background.event;

import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.gateway.background.event.EventSettings.Webhook;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The targets that notification configurations can refer to. Variables take precedence over stored settings. */
public final class EventTargets {
    static final StoredSettingSchema<Webhook> WEBHOOK_TYPE = new StoredSettingSchema<>(
            "webhook",
            true,
            "ANVIL_EVENTS_WEBHOOKS_n_",
            List.of("url", "token", "tenants"),
            Set.of("token"),
            setting ->
                    new Webhook(setting.id(), setting.field("url"), setting.field("token"), setting.field("tenants")));

    private final List<Supplier<? extends List<? extends EventTarget>>> sources;

    public EventTargets(List<Webhook> ofVariables, StoredSettingCache settings) {
        this.sources = List.of(
                () -> ofVariables,
                settings.of(WEBHOOK_TYPE),
                settings.of(EventTarget.Kafka.TYPE),
                settings.of(EventTarget.Nats.TYPE),
                settings.of(EventTarget.Amqp.TYPE));
    }

    List<EventTarget> all() {
        return stream().toList();
    }

    Optional<EventTarget> find(String id) {
        return stream().filter(target -> target.id().equals(id)).findFirst();
    }

    private Stream<EventTarget> stream() {
        return sources.stream().flatMap(source -> source.get().stream());
    }

    /** Refuses new rules whose events could not be sent. A tenant learns nothing about the targets of others. */
    public void requireAll(NotificationRules rules, String tenant) {
        rules.requireWithinLimits();
        for (NotificationRule rule : rules.rules()) {
            if (find(rule.target()).filter(target -> target.isOpenTo(tenant)).isEmpty()) {
                List<String> arns = stream()
                        .filter(target -> target.isOpenTo(tenant))
                        .map(EventTargets::arn)
                        .distinct()
                        .toList();
                throw S3ErrorException.invalidArgument(
                        "Unable to validate the following destination configurations. The targets of this tenant are: "
                                + (arns.isEmpty() ? "none" : String.join(", ", arns)),
                        rule.arn());
            }
        }
    }

    private static String arn(EventTarget target) {
        return target.id().replaceFirst("(.*)/(.*)", "arn:minio:sqs::$2:$1");
    }
}
