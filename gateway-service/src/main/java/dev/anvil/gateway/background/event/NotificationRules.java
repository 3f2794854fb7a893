package dev.anvil.gateway.background.event;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** The notification configuration of a bucket. */
public record NotificationRules(List<NotificationRule> rules) {
    private static final int MAX_RULES = 100;

    /** Every message contains the id of its rule. */
    private static final int MAX_ID_CHARS = 255;

    /** The elements of rules, and the elements with their ARNs. */
    private static final Map<String, String> ARN_ELEMENTS = Map.of(
            "QueueConfiguration",
            "Queue",
            "TopicConfiguration",
            "Topic",
            "CloudFunctionConfiguration",
            "CloudFunction");

    private static final List<String> EVENTS = List.of(
            "s3:ObjectCreated:*",
            "s3:ObjectCreated:Put",
            "s3:ObjectCreated:Post",
            "s3:ObjectCreated:Copy",
            "s3:ObjectCreated:CompleteMultipartUpload",
            "s3:ObjectRemoved:*",
            "s3:ObjectRemoved:Delete",
            "s3:ObjectRemoved:DeleteMarkerCreated",
            "s3:LifecycleExpiration:*",
            "s3:LifecycleExpiration:Delete",
            "s3:LifecycleExpiration:DeleteMarkerCreated",
            "s3:ObjectTagging:*",
            "s3:ObjectTagging:Put",
            "s3:ObjectTagging:Delete",
            "s3:ObjectAcl:Put",
            "s3:ObjectCreated:PutRetention",
            "s3:ObjectCreated:PutLegalHold");

    public NotificationRules {
        rules = List.copyOf(rules);
    }

    public static NotificationRules parse(byte[] document) {
        return XmlReader.parse(document, "NotificationConfiguration", NotificationRules::parse);
    }

    private static NotificationRules parse(XmlElement root) {
        List<NotificationRule> rules = new ArrayList<>();
        for (XmlElement element : root.children()) {
            String arnElement = ARN_ELEMENTS.get(element.name());
            if (arnElement == null) {
                throw new S3ErrorException(
                        S3ErrorCode.NOT_IMPLEMENTED, element.name() + " is not supported in notifications.");
            }
            rules.add(rule(element, arnElement));
        }
        if (rules.size() > MAX_RULES) {
            throw invalid("A bucket can have at most " + MAX_RULES + " notification configurations.");
        }
        return new NotificationRules(rules);
    }

    private static NotificationRule rule(XmlElement element, String arnElement) {
        List<String> events = element.children("Event").stream()
                .map(event -> event.text().strip())
                .toList();
        if (events.isEmpty()) {
            throw new S3ErrorException(S3ErrorCode.MALFORMED_XML);
        }
        for (String event : events) {
            if (!EVENTS.contains(event)) {
                throw invalid(
                        "The event '" + event + "' is not supported for notifications. Anvil reports only changes of"
                                + " objects; with `mc event add`, use `--event put,delete`.");
            }
        }
        String prefix = "";
        String suffix = "";
        for (XmlElement filter : filters(element)) {
            String value = filter.text("Value").orElse("");
            switch (filter.text("Name").orElse("").strip().toLowerCase(Locale.ROOT)) {
                case "prefix" -> prefix = value;
                case "suffix" -> suffix = value;
                default -> throw invalid("filter rule name must be either prefix or suffix");
            }
        }
        return new NotificationRule(
                element.name(),
                arnElement,
                element.text("Id")
                        .map(String::strip)
                        .filter(id -> !id.isEmpty())
                        .orElseGet(() -> UUID.randomUUID().toString()),
                element.requiredText(arnElement),
                events,
                prefix,
                suffix);
    }

    private static List<XmlElement> filters(XmlElement rule) {
        return rule.child("Filter")
                .flatMap(filter -> filter.child("S3Key"))
                .map(key -> key.children("FilterRule"))
                .orElse(List.of());
    }

    private static S3ErrorException invalid(String message) {
        return new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT, message);
    }

    /** The stored document has added ids and escapes, with which it can exceed the limits of the XML reader. */
    void requireWithinLimits() {
        if (rules.stream().anyMatch(rule -> rule.id().length() > MAX_ID_CHARS)) {
            throw invalid("The Id of a notification configuration can have at most " + MAX_ID_CHARS + " characters.");
        }
        try {
            var _ = parse(XmlWriter.document(this::writeTo).getBytes(StandardCharsets.UTF_8));
        } catch (S3ErrorException _) {
            throw invalid("The notification configuration is too large. Please use fewer events or shorter filters.");
        }
    }

    public void writeTo(XmlWriter xml) {
        xml.openRoot("NotificationConfiguration");
        for (NotificationRule rule : rules) {
            xml.open(rule.element()).element("Id", rule.id()).element(rule.arnElement(), rule.arn());
            rule.events().forEach(event -> xml.element("Event", event));
            if (!rule.prefix().isEmpty() || !rule.suffix().isEmpty()) {
                xml.open("Filter").open("S3Key");
                writeFilter(xml, "prefix", rule.prefix());
                writeFilter(xml, "suffix", rule.suffix());
                xml.close().close();
            }
            xml.close();
        }
        xml.close();
    }

    private static void writeFilter(XmlWriter xml, String name, String value) {
        if (!value.isEmpty()) {
            xml.open("FilterRule").element("Name", name).element("Value", value).close();
        }
    }
}
