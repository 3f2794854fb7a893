package dev.anvil.catalogue.lifecycle;

import dev.anvil.catalogue.lifecycle.LifecycleRule.Expiration;
import dev.anvil.catalogue.lifecycle.LifecycleRule.NoncurrentExpiration;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Parses and validates lifecycle configurations, both in requests and as they are stored. */
public final class LifecycleDocumentParser {
    private static final Instant FIRST_DATE = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant LAST_DATE = Instant.parse("9999-12-31T00:00:00Z");
    private static final int MAX_RULES = 1_000;
    private static final int MAX_ID_LENGTH = 255;
    private static final int MAX_NEWER_VERSIONS = 100;
    private static final List<String> ACTIONS =
            List.of("Expiration", "NoncurrentVersionExpiration", "AbortIncompleteMultipartUpload");

    private LifecycleDocumentParser() {}

    public static LifecycleRules parse(String document) {
        List<LifecycleRule> rules = new ArrayList<>();
        parse(document.getBytes(StandardCharsets.UTF_8), (rule, _) -> rules.add(rule));
        return new LifecycleRules(rules);
    }

    /** Passes on each rule together with its element, which is discarded afterwards. */
    public static void parse(byte[] document, BiConsumer<LifecycleRule, XmlElement> receiver) {
        Set<String> ids = new HashSet<>();
        XmlReader.parseList(
                new ByteArrayInputStream(document), "LifecycleConfiguration", "Rule", MAX_RULES, element -> {
                    LifecycleRule rule = rule(element);
                    if (!ids.add(rule.id())) {
                        throw invalid("Rule ID must be unique. Found same ID for more than one rule");
                    }
                    // The receiver may copy the element.
                    element.requireAllRead();
                    receiver.accept(rule, element);
                });
    }

    private static LifecycleRule rule(XmlElement rule) {
        String id = id(rule);
        boolean enabled = switch (rule.requiredText("Status")) {
            case "Enabled" -> true;
            case "Disabled" -> false;
            default -> throw XmlReader.malformed();
        };
        LifecycleFilter filter = filter(rule);
        requireSupportedActions(rule);
        Integer abortAfterDays = rule.child("AbortIncompleteMultipartUpload")
                .map(abort -> positive(abort, "DaysAfterInitiation"))
                .orElse(null);
        if (abortAfterDays != null && filter.hasTagsOrSizes()) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "AbortIncompleteMultipartUpload cannot be specified with Tags or object sizes.");
        }
        return new LifecycleRule(
                id,
                enabled,
                filter,
                rule.child("Expiration")
                        .map(expiration -> expiration(expiration, filter))
                        .orElse(null),
                rule.child("NoncurrentVersionExpiration")
                        .map(LifecycleDocumentParser::noncurrentExpiration)
                        .orElse(null),
                abortAfterDays);
    }

    private static String id(XmlElement rule) {
        String id = rule.text("ID").orElse("");
        if (id.length() > MAX_ID_LENGTH) {
            throw invalid("ID length should not exceed allowed limit of " + MAX_ID_LENGTH);
        }
        return id.isEmpty() ? UUID.randomUUID().toString() : id;
    }

    private static void requireSupportedActions(XmlElement rule) {
        // Transitions are validated although they are not supported.
        rule.children("Transition")
                .forEach(transition -> transition.text("Date").ifPresent(LifecycleDocumentParser::date));
        rule.refuse("Transition", "Objects cannot move between storage classes.");
        rule.refuse("NoncurrentVersionTransition", "Objects cannot move between storage classes.");
        if (ACTIONS.stream().noneMatch(action -> rule.child(action).isPresent())) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST, "At least one action needs to be specified in a rule");
        }
    }

    private static LifecycleFilter filter(XmlElement rule) {
        Optional<XmlElement> filter = rule.child("Filter");
        Optional<String> prefix = rule.text("Prefix");
        require(filter.isPresent() != prefix.isPresent());
        if (prefix.isPresent()) {
            return new LifecycleFilter(prefix.get(), Map.of(), null, null);
        }
        List<XmlElement> criteria = filter.orElseThrow().children();
        require(criteria.size() <= 1);
        if (!criteria.isEmpty() && criteria.getFirst().name().equals("And")) {
            criteria = criteria.getFirst().children();
            require(criteria.size() >= 2);
        }
        return filter(criteria);
    }

    private static LifecycleFilter filter(List<XmlElement> criteria) {
        String prefix = "";
        Map<String, String> tags = new HashMap<>();
        Long largerThan = null;
        Long smallerThan = null;
        for (XmlElement criterion : criteria) {
            switch (criterion.name()) {
                case "Prefix" -> prefix = criterion.text();
                case "Tag" ->
                    tags.put(
                            criterion.requiredText("Key"),
                            criterion.text("Value").orElseThrow(XmlReader::malformed));
                case "ObjectSizeGreaterThan" -> largerThan = size(criterion);
                case "ObjectSizeLessThan" -> smallerThan = size(criterion);
                // Ignoring a misspelled criterion would apply the rule to more objects than intended.
                default ->
                    throw new S3ErrorException(
                            S3ErrorCode.MALFORMED_XML,
                            "The element '" + criterion.name() + "' is unknown in a filter.");
            }
        }
        return new LifecycleFilter(prefix, tags, largerThan, smallerThan);
    }

    private static @Nullable Expiration expiration(XmlElement expiration, LifecycleFilter filter) {
        boolean days = expiration.child("Days").isPresent();
        Optional<String> date = expiration.text("Date");
        Optional<String> marker = expiration.text("ExpiredObjectDeleteMarker").map(String::strip);
        if ((days || date.isPresent()) && marker.equals(Optional.of("false"))) {
            // Some clients send every element, also those that ask for nothing.
            marker = Optional.empty();
        }
        require((days ? 1 : 0) + (date.isPresent() ? 1 : 0) + (marker.isPresent() ? 1 : 0) == 1);
        if (days) {
            return new Expiration.AfterDays(positive(expiration, "Days"));
        }
        if (date.isPresent()) {
            return new Expiration.OnDate(date(date.get()));
        }
        if (filter.hasTagsOrSizes()) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST, "ExpiredObjectDeleteMarker cannot be specified with Tags or sizes.");
        }
        return switch (marker.orElseThrow()) {
            case "true" -> new Expiration.ExpiredDeleteMarkers();
            case "false" -> null;
            default -> throw XmlReader.malformed();
        };
    }

    private static NoncurrentExpiration noncurrentExpiration(XmlElement expiration) {
        int newerVersions = expiration.child("NewerNoncurrentVersions").isPresent()
                ? positive(expiration, "NewerNoncurrentVersions")
                : 0;
        if (newerVersions > MAX_NEWER_VERSIONS) {
            throw invalid("'NewerNoncurrentVersions' must be at most " + MAX_NEWER_VERSIONS);
        }
        return new NoncurrentExpiration(positive(expiration, "NoncurrentDays"), newerVersions);
    }

    private static long size(XmlElement criterion) {
        long size = number(criterion.text().strip());
        require(size >= 0);
        return size;
    }

    private static int positive(XmlElement parent, String name) {
        long number = number(parent.requiredText(name));
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw invalid("'" + name + "' must be a positive integer");
        }
        return (int) number;
    }

    private static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw XmlReader.malformed();
        }
    }

    /** Parses a date, which must be midnight in UTC. */
    public static Instant date(String text) {
        Instant date = instant(text.strip());
        if (!date.truncatedTo(ChronoUnit.DAYS).equals(date)) {
            throw invalid("'Date' must be at midnight GMT");
        }
        // The stored document has years of four digits.
        if (date.isBefore(FIRST_DATE) || date.isAfter(LAST_DATE)) {
            throw invalid("'Date' must be in the years 1 to 9999");
        }
        return date;
    }

    private static Instant instant(String text) {
        try {
            if (text.indexOf('T') < 0) {
                return LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
            }
            return text.endsWith("Z") || text.lastIndexOf('+') > 0
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
        } catch (DateTimeException _) {
            throw XmlReader.malformed();
        }
    }

    private static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw XmlReader.malformed();
        }
    }

    private static S3ErrorException invalid(String message) {
        return new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT, message);
    }
}
