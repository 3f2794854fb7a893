package dev.anvil.metadata.object;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.Checksum;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The format of attributes and tags in the database, which is JSON, and that of checksums. Names may be added but never
 * changed, because stored data contains them.
 */
public final class ObjectMetadataJsonCodec {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String USER_METADATA = "user";
    private static final String ACL = "acl";

    private ObjectMetadataJsonCodec() {}

    /** Returns null if no attribute is set. */
    public static @Nullable String of(ObjectAttributes attributes) {
        ObjectNode node = JSON.createObjectNode();
        attributes.headers().forEach(node::put);
        if (attributes.acl() != null) {
            node.put(ACL, attributes.acl());
        }
        if (!attributes.userMetadata().isEmpty()) {
            ObjectNode user = node.putObject(USER_METADATA);
            attributes.userMetadata().forEach(user::put);
        }
        return node.isEmpty() ? null : node.toString();
    }

    /** @param protection as {@link ProtectionJsonCodec} writes it */
    public static ObjectAttributes attributes(
            @Nullable String json, @Nullable String tags, @Nullable String protection) {
        if (json == null && tags == null && protection == null) {
            return ObjectAttributes.NONE;
        }
        JsonNode node = json == null ? JSON.createObjectNode() : JSON.readTree(json);
        Map<String, String> headers = new HashMap<>();
        Map<String, String> userMetadata = new HashMap<>();
        String acl = null;
        for (Map.Entry<String, JsonNode> entry : node.properties()) {
            JsonNode value = entry.getValue();
            switch (entry.getKey()) {
                case USER_METADATA ->
                    value.properties()
                            .forEach(user -> userMetadata.put(
                                    user.getKey(), user.getValue().asString()));
                case ACL -> acl = value.asString();
                default -> headers.put(entry.getKey(), value.asString());
            }
        }
        return new ObjectAttributes(
                headers,
                userMetadata,
                tags(tags),
                ProtectionJsonCodec.parse(protection),
                acl,
                ProtectionJsonCodec.parseTimes(protection));
    }

    /** Returns null if there are no tags. */
    public static @Nullable String ofTags(List<Tag> tags) {
        ArrayNode array = JSON.createArrayNode();
        tags.forEach(tag -> array.addObject().put("key", tag.key()).put("value", tag.value()));
        return tags.isEmpty() ? null : array.toString();
    }

    public static List<Tag> tags(@Nullable String json) {
        List<Tag> tags = new ArrayList<>();
        if (json != null) {
            JSON.readTree(json).forEach(node -> tags.add(new Tag(text(node, "key"), text(node, "value"))));
        }
        return tags;
    }

    /** Returns {@code ALGORITHM:BASE64[-PARTS],...}, or null if there are no checksums. */
    public static @Nullable String ofChecksums(DigestCipher digests, List<StoredChecksum> checksums) {
        StringJoiner text = new StringJoiner(",");
        for (StoredChecksum stored : checksums) {
            String value = Base64.getEncoder().encodeToString(digests.encrypt(stored.checksum()));
            text.add(stored.checksum().algorithm().name() + ":" + value
                    + (stored.composite() ? "-" + stored.parts() : ""));
        }
        return checksums.isEmpty() ? null : text.toString();
    }

    public static List<StoredChecksum> checksums(DigestCipher digests, @Nullable String text) {
        if (text == null) {
            return List.of();
        }
        List<StoredChecksum> checksums = new ArrayList<>();
        for (String stored : text.split(",", -1)) {
            String[] fields = stored.replace('-', ':').split(":", -1);
            Checksum checksum = digests.decrypt(
                    Checksum.Algorithm.valueOf(fields[0]), Base64.getDecoder().decode(fields[1]));
            boolean composite = fields.length > 2;
            checksums.add(new StoredChecksum(checksum, composite, composite ? Integer.parseInt(fields[2]) : 0));
        }
        return checksums;
    }

    private static String text(JsonNode node, String name) {
        return node.path(name).asString("");
    }
}
