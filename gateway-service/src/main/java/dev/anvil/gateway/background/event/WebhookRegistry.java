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

/** The webhooks that notification configurations can refer to. Variables take precedence over stored settings. */
public final class WebhookRegistry {
    static final StoredSettingSchema<Webhook> TYPE = new StoredSettingSchema<>(
            "webhook",
            true,
            "ANVIL_EVENTS_WEBHOOKS_n_",
            List.of("url", "token"),
            Set.of("token"),
            setting -> new Webhook(setting.id(), setting.field("url"), setting.field("token")));

    private final List<Webhook> ofVariables;
    private final Supplier<List<Webhook>> stored;

    public WebhookRegistry(List<Webhook> ofVariables, StoredSettingCache settings) {
        this.ofVariables = List.copyOf(ofVariables);
        this.stored = settings.of(TYPE);
    }

    boolean isEmpty() {
        return ofVariables.isEmpty() && stored.get().isEmpty();
    }

    Optional<Webhook> find(String name) {
        return named(name, ofVariables).or(() -> named(name, stored.get()));
    }

    private static Optional<Webhook> named(String name, List<Webhook> webhooks) {
        return webhooks.stream().filter(webhook -> webhook.name().equals(name)).findFirst();
    }

    public void requireAll(NotificationRules rules) {
        for (NotificationRule rule : rules.rules()) {
            if (find(rule.webhook()).isEmpty()) {
                List<String> names = Stream.concat(ofVariables.stream(), stored.get().stream())
                        .map(Webhook::name)
                        .distinct()
                        .toList();
                throw S3ErrorException.invalidArgument(
                        "Unable to validate the following destination configurations. The webhooks of this store are: "
                                + (names.isEmpty() ? "none" : String.join(", ", names)),
                        rule.arn());
            }
        }
    }
}
