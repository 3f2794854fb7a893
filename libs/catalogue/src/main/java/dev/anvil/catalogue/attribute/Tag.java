package dev.anvil.catalogue.attribute;

import dev.anvil.s3.xml.UrlEncoding;
import java.util.List;
import java.util.stream.Collectors;

/** A tag of an object or bucket. */
public record Tag(String key, String value) {
    /** Returns the tags in the format of {@code x-amz-tagging}. */
    public static String encode(List<Tag> tags) {
        return tags.stream()
                .map(tag -> UrlEncoding.encode(tag.key()) + "=" + UrlEncoding.encode(tag.value()))
                .collect(Collectors.joining("&"));
    }

    /** Returns the values of the tags with this key. */
    public static List<String> valuesOf(List<Tag> tags, String key) {
        return tags.stream()
                .filter(tag -> tag.key().equals(key))
                .map(Tag::value)
                .toList();
    }
}
