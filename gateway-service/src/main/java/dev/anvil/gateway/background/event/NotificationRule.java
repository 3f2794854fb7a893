package dev.anvil.gateway.background.event;

import dev.anvil.api.v1.Event;
import dev.anvil.catalogue.feed.Feeds;
import java.util.List;
import java.util.Set;

/**
 * A rule of a bucket's notification configuration.
 *
 * @param element the name of its element, such as {@code QueueConfiguration}
 * @param arnElement the name of the element with the ARN, such as {@code Queue}
 * @param arn names the target
 * @param events names of events, which can end with {@code *}
 * @param prefix the beginning of the keys
 * @param suffix the end of the keys
 */
public record NotificationRule(
        String element, String arnElement, String id, String arn, List<String> events, String prefix, String suffix) {
    private static final String SERVICE = "s3:";
    private static final Set<String> BROKERS = Set.of("kafka", "nats", "amqp");

    /** MinIO's names for changes of locks. They create no object, so a wildcard does not include them. */
    private static final Set<String> LOCKS = Set.of("s3:ObjectCreated:PutRetention", "s3:ObjectCreated:PutLegalHold");

    public NotificationRule {
        events = List.copyOf(events);
    }

    /**
     * Returns {@code TYPE/NAME} for an ARN of MinIO, {@code arn:minio:sqs::NAME:TYPE}. One of AWS ends with the name of
     * a webhook. {@code targets_of} in the catalogue has the same rule.
     */
    String target() {
        String[] parts = arn.split(":", -1);
        String last = parts[parts.length - 1];
        boolean broker = arn.startsWith("arn:minio:") && parts.length > 3 && BROKERS.contains(last);
        return broker || arn.endsWith(":webhook") ? last + "/" + parts[parts.length - 2] : "webhook/" + last;
    }

    /** An expiration counts as a removal unless the rule asks for it by name, so that no deletion goes unnoticed. */
    String nameOf(Event event) {
        String name = Feeds.s3Name(event);
        return matches(name, event.getKey()) ? name : name.replace("LifecycleExpiration:", "ObjectRemoved:");
    }

    /** @param type the type without {@code s3:}, such as {@code ObjectCreated:Put} */
    boolean matches(String type, String key) {
        return key.startsWith(prefix)
                && key.endsWith(suffix)
                && events.stream().anyMatch(event -> includes(event, SERVICE + type));
    }

    private static boolean includes(String event, String type) {
        return event.endsWith("*") && !LOCKS.contains(type)
                ? type.startsWith(event.substring(0, event.length() - 1))
                : type.equals(event);
    }
}
