package dev.anvil.gateway.event;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;

/** The webhooks that notification configurations can refer to. */
public record WebhookNames(List<String> names) {
    public WebhookNames {
        names = List.copyOf(names);
    }

    public void requireAll(NotificationRules rules) {
        for (NotificationRule rule : rules.rules()) {
            if (!names.contains(rule.webhook())) {
                throw new S3ErrorException(
                                S3ErrorCode.INVALID_ARGUMENT,
                                "Unable to validate the following destination configurations. The webhooks of this store are: "
                                        + (names.isEmpty() ? "none" : String.join(", ", names)))
                        .with("ArgumentName", rule.arn());
            }
        }
    }
}
