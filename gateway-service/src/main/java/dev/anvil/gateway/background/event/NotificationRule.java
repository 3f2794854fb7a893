package dev.anvil.gateway.background.event;

import java.util.List;

/**
 * A rule of a bucket's notification configuration.
 *
 * @param element the name of its element, such as {@code QueueConfiguration}
 * @param arnElement the name of the element with the ARN, such as {@code Queue}
 * @param arn names the webhook
 * @param events names of events, which can end with {@code *}
 * @param prefix the beginning of the keys
 * @param suffix the end of the keys
 */
public record NotificationRule(
        String element, String arnElement, String id, String arn, List<String> events, String prefix, String suffix) {
    private static final String SERVICE = "s3:";

    public NotificationRule {
        events = List.copyOf(events);
    }

    /** Returns the name of the webhook in an ARN of MinIO ({@code arn:minio:sqs::NAME:webhook}) or AWS. */
    String webhook() {
        String[] parts = arn.split(":", -1);
        String last = parts[parts.length - 1];
        return last.equals("webhook") && parts.length > 1 ? parts[parts.length - 2] : last;
    }

    /** @param type the type without {@code s3:}, such as {@code ObjectCreated:Put} */
    boolean matches(String type, String key) {
        return key.startsWith(prefix)
                && key.endsWith(suffix)
                && events.stream().anyMatch(event -> includes(event, SERVICE + type));
    }

    private static boolean includes(String event, String type) {
        return event.endsWith("*") ? type.startsWith(event.substring(0, event.length() - 1)) : type.equals(event);
    }
}
