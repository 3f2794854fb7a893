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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON format of attributes, tags and checksums in the database. Names may be added but never changed, because
 * stored data contains them.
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
        return array(tags.isEmpty(), array -> {
            for (Tag tag : tags) {
                array.addObject().put("key", tag.key()).put("value", tag.value());
            }
        });
    }

    public static List<Tag> tags(@Nullable String json) {
        List<Tag> tags = new ArrayList<>();
        elements(json, node -> tags.add(new Tag(text(node, "key"), text(node, "value"))));
        return tags;
    }

    /** Returns null if there are no checksums. */
    public static @Nullable String ofChecksums(DigestCipher digests, List<StoredChecksum> checksums) {
        return array(checksums.isEmpty(), array -> {
            for (StoredChecksum stored : checksums) {
                ObjectNode node = array.addObject()
                        .put("algorithm", stored.checksum().algorithm().name())
                        .put("value", Base64.getEncoder().encodeToString(digests.encrypt(stored.checksum())));
                if (stored.composite()) {
                    node.put("parts", stored.parts());
                }
            }
        });
    }

    public static List<StoredChecksum> checksums(DigestCipher digests, @Nullable String json) {
        List<StoredChecksum> checksums = new ArrayList<>();
        elements(
                json,
                node -> checksums.add(new StoredChecksum(
                        digests.decrypt(
                                Checksum.Algorithm.valueOf(text(node, "algorithm")),
                                Base64.getDecoder().decode(text(node, "value"))),
                        node.has("parts"),
                        node.path("parts").asInt(0))));
        return checksums;
    }

    private static @Nullable String array(boolean empty, Consumer<ArrayNode> content) {
        if (empty) {
            return null;
        }
        ArrayNode array = JSON.createArrayNode();
        content.accept(array);
        return array.toString();
    }

    private static void elements(@Nullable String json, Consumer<JsonNode> consumer) {
        if (json != null) {
            JSON.readTree(json).forEach(consumer);
        }
    }

    private static String text(JsonNode node, String name) {
        return node.path(name).asString("");
    }
}
