package dev.anvil.gateway.background.event;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.UrlValidator;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of bucket notifications.
 *
 * @param webhooks set as {@code ANVIL_EVENTS_WEBHOOKS_0_NAME} and so on
 * @param ca set as {@code ANVIL_EVENTS_CA}: a PEM file with authorities to trust in addition to those of Java
 */
@ConfigurationProperties("anvil.events")
record EventSettings(
        @DefaultValue List<Webhook> webhooks,
        @DefaultValue("") String ca) {
    /**
     * A receiver of events.
     *
     * @param name the name in ARNs such as {@code arn:minio:sqs::NAME:webhook}
     * @param token sent as {@code Authorization: Bearer TOKEN}; blank: none
     */
    record Webhook(
            @DefaultValue("") String name,
            @DefaultValue("") String url,
            @DefaultValue("") String token,
            @DefaultValue("") String tenants)
            implements EventTarget {
        Webhook {
            throwIf(
                    !name.matches("[A-Za-z0-9_-]{1,64}"),
                    "ANVIL_EVENTS_WEBHOOKS_n_NAME",
                    name,
                    "give a name of letters, digits, '-' and '_'");
            throwIf(
                    !UrlValidator.isValid(url, "http", "https"),
                    "ANVIL_EVENTS_WEBHOOKS_n_URL",
                    url,
                    "give a URL such as https://example.com/events");
            // The HTTP client would refuse every request, with the token in its message.
            if (!token.chars().allMatch(character -> character >= ' ' && character <= '~')) {
                throw new InvalidSettingException(
                        "ANVIL_EVENTS_WEBHOOKS_n_TOKEN", "not valid in a header", "give printable ASCII characters");
            }
        }

        @Override
        public String id() {
            return "webhook/" + name;
        }

        URI address() {
            return URI.create(url);
        }

        /** Does not contain the token. */
        @Override
        public String toString() {
            return name + " (" + url + ")";
        }
    }

    EventSettings {
        webhooks = List.copyOf(webhooks);
        Set<String> names = new HashSet<>();
        for (Webhook webhook : webhooks) {
            if (!names.add(webhook.name())) {
                throw new InvalidSettingException(
                        "ANVIL_EVENTS_WEBHOOKS_n_NAME", "'" + webhook.name() + "', twice", "give different names");
            }
        }
    }
}
