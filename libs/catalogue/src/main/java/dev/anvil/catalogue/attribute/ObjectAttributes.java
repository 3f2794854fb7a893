package dev.anvil.catalogue.attribute;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that a client has set on an object, returned unchanged.
 *
 * @param headers the values by {@link StoredHttpHeader#storedName()}. The catalogue does not interpret the names, so a
 * gateway can add one without a change of the catalogue
 * @param userMetadata the values by names in lower case and without {@code x-amz-meta-}
 * @param acl the access control list in the format of the gateway; null if the object belongs to the bucket's owner and
 * is private
 * @param times when the tags and the object lock were changed; only set in replicas and in look-ups by version id
 */
public record ObjectAttributes(
        Map<String, String> headers,
        Map<String, String> userMetadata,
        List<Tag> tags,
        Protection protection,
        @Nullable String acl,
        AttributeChangeTimes times) {
    public static final ObjectAttributes NONE = of(Map.of(), Map.of(), List.of());

    public ObjectAttributes {
        headers = Map.copyOf(headers);
        userMetadata = Map.copyOf(userMetadata);
        tags = List.copyOf(tags);
    }

    /** Returns the attributes of a version without object lock and encryption. */
    public static ObjectAttributes of(
            Map<StoredHttpHeader, String> headers, Map<String, String> userMetadata, List<Tag> tags) {
        Map<String, String> stored = HashMap.newHashMap(headers.size());
        headers.forEach((header, value) -> stored.put(header.storedName(), value));
        return new ObjectAttributes(stored, userMetadata, tags, Protection.NONE, null, AttributeChangeTimes.NONE);
    }

    public @Nullable String header(StoredHttpHeader header) {
        return headers.get(header.storedName());
    }

    public ObjectAttributes with(Protection other) {
        return new ObjectAttributes(headers, userMetadata, tags, other, acl, times);
    }

    public ObjectAttributes withAcl(@Nullable String other) {
        return new ObjectAttributes(headers, userMetadata, tags, protection, other, times);
    }

    public ObjectAttributes with(AttributeChangeTimes other) {
        return new ObjectAttributes(headers, userMetadata, tags, protection, acl, other);
    }

    public ObjectAttributes withTags(List<Tag> other) {
        return new ObjectAttributes(headers, userMetadata, other, protection, acl, times);
    }
}
