package dev.anvil.catalogue.bucket;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The settings of a bucket. The catalogue stores them as text, which only the gateway interprets. */
public enum BucketSetting {
    ACL,
    CORS,
    ENCRYPTION,
    LIFECYCLE,
    LOCATION,
    LOGGING,
    NOTIFICATION,
    OBJECT_LOCK,
    OWNERSHIP,
    POLICY,
    PUBLIC_ACCESS_BLOCK,
    REQUEST_PAYMENT,
    TAGGING,
    TRANSITION_MINIMUM_SIZE,
    VERSIONING,
    WEBSITE;

    /** Returns the documents by name, as buckets contain them. */
    public static Map<String, String> byName(Map<BucketSetting, String> documents) {
        return documents.entrySet().stream()
                .collect(Collectors.toMap(entry -> entry.getKey().documentName(), Map.Entry::getValue));
    }

    public String documentName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
