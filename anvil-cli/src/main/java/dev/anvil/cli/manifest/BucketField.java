package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.UNSET;
import static dev.anvil.cli.manifest.PlainValues.fromJson;
import static dev.anvil.cli.manifest.PlainValues.isUnset;
import static dev.anvil.cli.manifest.PlainValues.list;
import static dev.anvil.cli.manifest.PlainValues.map;
import static dev.anvil.cli.manifest.PlainValues.toJson;

import dev.anvil.client.XmlResponseElement;
import dev.anvil.s3.xml.XmlWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that S3 stores as documents. Their fields have the names that {@code aws s3api} and the console use. The
 * conversion needs no schema, because the gateway validates the XML.
 */
enum BucketField {
    VERSIONING("versioning", "versioning", ""),
    OBJECT_LOCK("objectLock", "object-lock", "ObjectLockConfiguration"),
    ENCRYPTION("encryption", "encryption", "ServerSideEncryptionConfiguration/Rule"),
    LIFECYCLE("lifecycle", "lifecycle", "LifecycleConfiguration/Rule"),
    POLICY("policy", "policy", ""),
    PUBLIC_ACCESS_BLOCK("publicAccessBlock", "public-access-block", "PublicAccessBlockConfiguration"),
    OWNERSHIP("ownership", "ownership", "OwnershipControls/Rule/ObjectOwnership"),
    ACL("acl", "acl", ""),
    CORS("cors", "cors", "CORSConfiguration/CORSRule"),
    WEBSITE("website", "website", "WebsiteConfiguration"),
    NOTIFICATIONS("notifications", "notification", "NotificationConfiguration"),
    LOGGING("logging", "logging", "BucketLoggingStatus/LoggingEnabled"),
    REQUEST_PAYMENT("requestPayment", "request-payment", ""),
    TAGS("tags", "tagging", "Tagging/TagSet/Tag");

    /** Elements that can be repeated. The name of their list ends with an s. */
    private static final Set<String> REPEATED = Set.of(
            "AllowedHeader",
            "AllowedMethod",
            "AllowedOrigin",
            "ExposeHeader",
            "QueueConfiguration",
            "TopicConfiguration",
            "CloudFunctionConfiguration",
            "Event",
            "FilterRule",
            "Tag");

    /** The elements that have other names in notifications, by the names of their fields. */
    private static final Map<String, String> NOTIFICATION_ELEMENTS = Map.of(
            "QueueArn",
            "Queue",
            "TopicArn",
            "Topic",
            "LambdaFunctionArn",
            "CloudFunction",
            "LambdaFunctionConfigurations",
            "CloudFunctionConfiguration",
            "Key",
            "S3Key");

    private static final Pattern ELEMENT = Pattern.compile("[A-Za-z][A-Za-z0-9]*");

    final String field;
    final String setting;

    /** The elements around the value. Empty if the document is not XML. */
    private final String path;

    BucketField(String field, String setting, String path) {
        this.field = field;
        this.setting = setting;
        this.path = path;
    }

    static Optional<BucketField> named(String field) {
        return Stream.of(values()).filter(each -> each.field.equals(field)).findFirst();
    }

    /** Returns the document for the gateway. */
    String document(YamlValue value, Function<YamlValue, Object> policyReader) {
        if (isUnset(value.plain())) {
            return UNSET;
        }
        return switch (this) {
            case VERSIONING ->
                switch (value.oneOf("enabled", "suspended", "true", "false")) {
                    case "false" -> UNSET;
                    case "suspended" -> "Suspended";
                    default -> "Enabled";
                };
            case POLICY ->
                value.isText() ? value.oneOf("public-read", "public-list") : toJson(policyReader.apply(value));
            case ACL, REQUEST_PAYMENT -> value.text();
            default ->
                value.is("false")
                        ? UNSET
                        : XmlWriter.document(xml -> {
                            List<String> elements = List.of(path.split("/", -1));
                            List<String> parents = elements.subList(0, elements.size() - 1);
                            parents.forEach(xml::open);
                            write(xml, elements.getLast(), content(value), value);
                            parents.forEach(_ -> xml.close());
                        });
        };
    }

    /** Expands the short forms. */
    private Object content(YamlValue value) {
        return switch (this) {
            case OBJECT_LOCK ->
                isTrue(value)
                        ? Map.of("ObjectLockEnabled", "Enabled")
                        : Map.of("ObjectLockEnabled", "Enabled", "Rule", Map.of("DefaultRetention", value.plain()));
            case ENCRYPTION ->
                value.isText()
                        ? Map.of(
                                "ApplyServerSideEncryptionByDefault",
                                Map.of("SSEAlgorithm", value.oneOf("AES256", "aws:kms")))
                        : value.plain();
            case PUBLIC_ACCESS_BLOCK ->
                isTrue(value)
                        ? Stream.of("BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets")
                                .collect(Collectors.toMap(name -> name, _ -> "true"))
                        : value.plain();
            case OWNERSHIP -> value.oneOf("BucketOwnerEnforced", "BucketOwnerPreferred", "ObjectWriter");
            case LIFECYCLE -> {
                List<Map<String, Object>> rules = numbered(value, "ID", "rule");
                rules.forEach(rule -> rule.putIfAbsent("Status", "Enabled"));
                yield rules;
            }
            case NOTIFICATIONS -> {
                Map<String, Object> lists = new LinkedHashMap<>();
                value.fields().forEach((name, rules) -> lists.put(name, numbered(rules, "Id", name)));
                yield lists;
            }
            case TAGS ->
                value.fields().entrySet().stream()
                        .map(tag -> Map.of(
                                "Key", tag.getKey(), "Value", tag.getValue().text()))
                        .toList();
            default -> value.plain();
        };
    }

    private static boolean isTrue(YamlValue value) {
        return value.isText() && !value.oneOf("true").isEmpty();
    }

    /** The gateway would choose random ids, with which each run would find a difference. */
    private List<Map<String, Object>> numbered(YamlValue list, String id, String prefix) {
        List<Map<String, Object>> rules = new ArrayList<>();
        for (YamlValue item : list.items()) {
            Set<String> names = item.fields().keySet();
            if (this == LIFECYCLE && !names.contains("Filter") && !names.contains("Prefix")) {
                throw item.problem("the rule lacks the field 'Filter': write {Prefix: logs/}, or {} for all objects");
            }
            Map<String, Object> rule = map(item.plain());
            rule.putIfAbsent(id, prefix + "-" + (rules.size() + 1));
            rules.add(rule);
        }
        return rules;
    }

    private void write(XmlWriter xml, String name, Object content, YamlValue source) {
        if (!ELEMENT.matcher(name).matches()) {
            throw source.problem("unknown field '" + name + "' in '" + field + "'");
        }
        switch (content) {
            case List<?> rules
            when name.equals("RoutingRules") -> write(xml, name, Map.of("RoutingRule", rules), source);
            case List<?> items -> items.forEach(item -> write(xml, name, item, source));
            case Map<?, ?> _ -> {
                xml.open(name);
                map(content).forEach((key, value) -> {
                    String element = element(key);
                    write(
                            xml,
                            element,
                            REPEATED.contains(element) && !element.equals(key) ? list(value) : value,
                            source);
                });
                xml.close();
            }
            default -> xml.element(name, content.toString());
        }
    }

    private String element(String key) {
        String singular = key.endsWith("s") ? key.substring(0, key.length() - 1) : key;
        if (REPEATED.contains(singular)) {
            return singular;
        }
        return this == NOTIFICATIONS ? NOTIFICATION_ELEMENTS.getOrDefault(key, key) : key;
    }

    /** Returns the value of the field for a document of the gateway. */
    Object value(String document) {
        return switch (this) {
            case VERSIONING -> document.toLowerCase(Locale.ROOT);
            case POLICY -> fromJson(document);
            case ACL, REQUEST_PAYMENT -> document;
            case OBJECT_LOCK ->
                elements(document)
                        .flatMap(root -> root.findAll("DefaultRetention"))
                        .map(this::read)
                        .findFirst()
                        .orElse("true");
            case LIFECYCLE, CORS -> elements(document).map(this::read).toList();
            case TAGS -> tags(elements(document).toList());
            default -> read(elements(document).findFirst().orElseThrow());
        };
    }

    static Map<String, Object> tags(List<XmlResponseElement> tags) {
        Map<String, Object> values = new TreeMap<>();
        tags.forEach(tag -> values.put(tag.text("Key"), tag.text("Value")));
        return values;
    }

    private Stream<XmlResponseElement> elements(String document) {
        try {
            XmlResponseElement root = XmlResponseElement.parse(document);
            return path.contains("/") ? root.findAll(path.substring(path.lastIndexOf('/') + 1)) : Stream.of(root);
        } catch (IOException e) {
            throw new UncheckedIOException("the setting " + setting + " is not valid XML", e);
        }
    }

    private Object read(XmlResponseElement element) {
        if (element.children().isEmpty()) {
            return Set.of("Filter", "SimplePrefix").contains(element.name()) ? Map.of() : element.text();
        } else if (element.name().equals("RoutingRules")) {
            return element.children().stream().map(this::read).toList();
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        for (XmlResponseElement child : element.children()) {
            boolean repeated =
                    REPEATED.contains(child.name()) && !element.name().equals("Filter");
            String key = NOTIFICATION_ELEMENTS.entrySet().stream()
                    .filter(renamed -> renamed.getValue().equals(child.name()))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(repeated ? child.name() + "s" : child.name());
            fields.computeIfAbsent(
                    key,
                    _ -> repeated
                            ? element.findAll(child.name()).map(this::read).toList()
                            : read(child));
        }
        return fields;
    }
}
