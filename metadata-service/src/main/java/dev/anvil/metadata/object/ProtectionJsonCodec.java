package dev.anvil.metadata.object;

import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.model.BlobId;
import dev.anvil.model.TenantId;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts {@link Protection} to and from JSON with the column names of the version table. Names may be
 * added but never changed, because stored data contains them.
 */
public final class ProtectionJsonCodec {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String BY_FORM = "by_form";
    private static final String LEGAL_HOLD = "legal_hold";
    private static final String RETENTION_MODE = "retention_mode";
    private static final String RETAIN_UNTIL = "retain_until";
    private static final String ENCRYPTION = "encryption";
    private static final String VERSION_ID = "version_id";
    private static final String MODIFIED = "modified";
    /** No columns, but parameters of check_replica. */
    private static final String RESTORES = "restores";

    private static final String LOST_BLOB = "lost_blob";

    private static final String TAGS_CHANGED = "tags_changed";
    private static final String RETENTION_CHANGED = "retention_changed";
    private static final String LEGAL_HOLD_CHANGED = "legal_hold_changed";

    private static final String BY_SERVICE = "service";
    private static final String BY_NAMED_KEY = "named-key";
    private static final String BY_CUSTOMER = "customer";

    private ProtectionJsonCodec() {}

    /** Returns null if there is no lock and no encryption. */
    public static @Nullable String toJson(Protection protection) {
        return toJson(JSON.createObjectNode(), protection);
    }

    /**
     * Also contains the times of changes, and the id and time of the original, if the version is a replica. The latter
     * are not parsed.
     */
    public static @Nullable String toJson(ObjectAttributes attributes, @Nullable Original original) {
        return toJson(JSON.createObjectNode(), attributes, original);
    }

    static @Nullable String toJson(ObjectCommit commit) {
        ObjectNode node = JSON.createObjectNode();
        if (commit.byForm()) {
            node.put(BY_FORM, true);
        }
        return toJson(node, commit.attributes(), commit.original());
    }

    private static @Nullable String toJson(ObjectNode node, ObjectAttributes attributes, @Nullable Original original) {
        if (original != null) {
            node.put(VERSION_ID, VersionUuidConverter.toUuid(original.id()).toString());
            put(node, MODIFIED, original.modified());
            if (original.restores()) {
                node.put(RESTORES, true);
            }
            BlobId lost = original.lostBlob();
            if (lost != null) {
                node.put(LOST_BLOB, lost.toString());
            }
        }
        AttributeChangeTimes times = attributes.times();
        put(node, TAGS_CHANGED, times.tags());
        put(node, RETENTION_CHANGED, times.retention());
        put(node, LEGAL_HOLD_CHANGED, times.legalHold());
        return toJson(node, attributes.protection());
    }

    private static void put(ObjectNode node, String name, @Nullable Instant time) {
        if (time != null) {
            node.put(name, time.toString());
        }
    }

    private static @Nullable String toJson(ObjectNode node, Protection protection) {
        Retention retention = protection.retention();
        if (retention != null) {
            node.put(RETENTION_MODE, number(retention.mode()));
            node.put(RETAIN_UNTIL, retention.until().toString());
        }
        Boolean legalHold = protection.legalHold();
        if (legalHold != null) {
            node.put(LEGAL_HOLD, legalHold.booleanValue());
        }
        Encryption encryption = protection.encryption();
        if (encryption != null) {
            node.set(ENCRYPTION, json(encryption));
        }
        return node.isEmpty() ? null : node.toString();
    }

    public static Protection parse(@Nullable String json) {
        if (json == null) {
            return Protection.NONE;
        }
        JsonNode node = JSON.readTree(json);
        return new Protection(
                node.has(RETENTION_MODE)
                        ? new Retention(
                                mode(node.path(RETENTION_MODE).asInt()),
                                instant(node.path(RETAIN_UNTIL).asString()))
                        : null,
                node.has(LEGAL_HOLD) ? node.path(LEGAL_HOLD).asBoolean() : null,
                node.has(ENCRYPTION) ? encryption(node.path(ENCRYPTION)) : null);
    }

    static AttributeChangeTimes parseTimes(@Nullable String json) {
        if (json == null) {
            return AttributeChangeTimes.NONE;
        }
        JsonNode node = JSON.readTree(json);
        return new AttributeChangeTimes(
                instantOrNull(node, TAGS_CHANGED),
                instantOrNull(node, RETENTION_CHANGED),
                instantOrNull(node, LEGAL_HOLD_CHANGED));
    }

    private static @Nullable Instant instantOrNull(JsonNode node, String name) {
        return node.has(name) ? instant(node.path(name).asString()) : null;
    }

    /** Changes a value of the column {@code encryption}. */
    public static String changeEncryption(String json, UnaryOperator<Encryption> change) {
        return json(change.apply(encryption(JSON.readTree(json)))).toString();
    }

    /** Returns the number that the table contains. */
    public static int number(RetentionMode mode) {
        return switch (mode) {
            case GOVERNANCE -> 1;
            case COMPLIANCE -> 2;
        };
    }

    private static RetentionMode mode(int number) {
        return switch (number) {
            case 1 -> RetentionMode.GOVERNANCE;
            case 2 -> RetentionMode.COMPLIANCE;
            default -> throw new IllegalStateException("unknown retention mode in the database: " + number);
        };
    }

    private static ObjectNode json(Encryption encryption) {
        ObjectNode node = JSON.createObjectNode();
        return switch (encryption) {
            case Encryption.ServiceKey serviceKey ->
                node.put("by", BY_SERVICE).put("keyId", serviceKey.keyId()).put("key", serviceKey.wrappedKey());
            case Encryption.NamedKey namedKey ->
                node.put("by", BY_NAMED_KEY)
                        .put("owner", namedKey.key().owner().toString())
                        .put("name", namedKey.key().name())
                        .put("context", namedKey.context().json())
                        .put("bucketKey", namedKey.bucketKey())
                        .put("key", namedKey.wrappedKey());
            case Encryption.CustomerKeyCheck customerKey ->
                node.put("by", BY_CUSTOMER).put("salt", customerKey.salt()).put("check", customerKey.check());
        };
    }

    private static Encryption encryption(JsonNode node) {
        String by = text(node, "by");
        return switch (by) {
            case BY_SERVICE -> new Encryption.ServiceKey(text(node, "keyId"), text(node, "key"));
            case BY_NAMED_KEY ->
                new Encryption.NamedKey(
                        new KmsKeyReference(TenantId.parse(text(node, "owner")), text(node, "name")),
                        new EncryptionContext(text(node, "context")),
                        node.path("bucketKey").asBoolean(),
                        text(node, "key"));
            case BY_CUSTOMER -> new Encryption.CustomerKeyCheck(text(node, "salt"), text(node, "check"));
            // Treating an unknown type of encryption as none would return encrypted data to clients.
            default -> throw new IllegalStateException("unknown type of encryption in the database: '" + by + "'");
        };
    }

    private static String text(JsonNode node, String name) {
        return node.path(name).asString();
    }

    /** PostgreSQL formats timestamps with the offset of its time zone. */
    private static Instant instant(String text) {
        return OffsetDateTime.parse(text).toInstant();
    }
}
