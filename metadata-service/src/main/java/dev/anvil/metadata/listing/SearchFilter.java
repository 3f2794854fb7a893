package dev.anvil.metadata.listing;

import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The conditions of a search, as the message {@code FindFilter} describes them. An empty text is no condition.
 */
public record SearchFilter(
        String name,
        String path,
        boolean ignoreCase,
        @Nullable Long largerThan,
        @Nullable Long smallerThan,
        @Nullable Instant newerThan,
        @Nullable Instant olderThan,
        List<Entry> tags,
        List<Entry> metadata,
        String contentType,
        String author,
        boolean deleted) {
    private static final int MAX_PATTERN_CHARS = 255;
    private static final int MAX_VALUE_CHARS = 2_048;
    private static final int MAX_ENTRIES = 10;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** @param value null for any value */
    public record Entry(String name, @Nullable String value) {
        public Entry {
            if (name.isEmpty()) {
                throw ServiceFailure.invalid(
                        "a filter for a tag or for metadata has no name: write NAME or NAME=VALUE");
            }
            requireText("the name of a tag or of metadata", name, MAX_VALUE_CHARS);
            requireText("the value for '" + name + "'", value == null ? "" : value, MAX_VALUE_CHARS);
        }
    }

    public SearchFilter {
        requireText("the pattern for the name", name, MAX_PATTERN_CHARS);
        requireText("the pattern for the path", path, MAX_PATTERN_CHARS);
        requireText("the pattern for the content type", contentType, MAX_PATTERN_CHARS);
        requireText("the author", author, MAX_VALUE_CHARS);
        requireSize(largerThan);
        requireSize(smallerThan);
        if (name.contains("/")) {
            throw ServiceFailure.invalid(
                    "the name '" + name + "' contains a slash: use the filter for the path instead");
        }
        if (contentType.contains(";")) {
            throw ServiceFailure.invalid("the content type '" + contentType + "' has parameters: leave them out");
        }
        if (tags.size() > MAX_ENTRIES || metadata.size() > MAX_ENTRIES) {
            throw ServiceFailure.invalid(
                    "a filter can have at most " + MAX_ENTRIES + " tags, and as many entries of metadata");
        }
        tags = List.copyOf(tags);
        metadata = List.copyOf(metadata);
    }

    private static void requireText(String what, String text, int maxChars) {
        if (PostgresTextValidator.of(what, text).length() > maxChars) {
            throw ServiceFailure.invalid(what + " has more than " + maxChars + " characters");
        }
    }

    private static void requireSize(@Nullable Long size) {
        if (size != null && size < 0) {
            throw ServiceFailure.invalid("the size " + size + " is negative");
        }
    }

    int patternChars() {
        return name.length() + path.length() + contentType.length();
    }

    /** Returns the argument {@code p_filter} of {@code search_objects}. */
    String toJson() {
        ObjectNode json = JSON.createObjectNode()
                .put("name", likePattern(name, ignoreCase))
                .put("path", likePattern(path, ignoreCase))
                .put("contentType", likePattern(contentType, true))
                .put("largerThan", largerThan)
                .put("smallerThan", smallerThan)
                .put("newerThan", SqlValues.timestamp(newerThan))
                .put("olderThan", SqlValues.timestamp(olderThan))
                .put("author", author.isEmpty() ? null : author)
                .put("deleted", deleted);
        addCases(json, ignoreCase ? name + path : "");
        for (Entry tag : tags) {
            ObjectNode wanted = json.withArrayProperty("tags").addObject().put("key", tag.name());
            if (tag.value() != null) {
                wanted.put("value", tag.value());
            }
        }
        ObjectNode values = json.putObject("metadataValues");
        for (Entry entry : metadata) {
            String stored = entry.name().toLowerCase(Locale.ROOT).replaceFirst("^x-amz-meta-", "");
            if (values.has(stored)) {
                throw ServiceFailure.invalid("the filter names the metadata '" + stored + "' twice");
            }
            json.withArrayProperty("metadataNames").add(stored);
            if (entry.value() != null) {
                values.put(stored, entry.value());
            }
        }
        return json.toString();
    }

    /** A database without a locale knows the cases of ASCII only, so it gets a table for the letters that matter. */
    private static void addCases(ObjectNode json, String letters) {
        StringBuilder otherCase = new StringBuilder();
        StringBuilder lowerCase = new StringBuilder();
        letters.codePoints()
                .flatMap(letter -> IntStream.of(letter, Character.toUpperCase(letter)))
                .filter(letter -> letter != lowerCase(letter))
                .distinct()
                .forEach(letter -> {
                    otherCase.appendCodePoint(letter);
                    lowerCase.appendCodePoint(lowerCase(letter));
                });
        json.put("otherCase", otherCase.toString()).put("lowerCase", lowerCase.toString());
    }

    /** Some capitals have two small letters, such as the Greek sigma. */
    private static int lowerCase(int letter) {
        return Character.toLowerCase(Character.toUpperCase(letter));
    }

    private static @Nullable String likePattern(String pattern, boolean inLowerCase) {
        StringBuilder like = new StringBuilder();
        boolean quoted = false;
        for (int character : pattern.codePoints().toArray()) {
            if (!quoted && (character == '*' || character == '?')) {
                like.append(character == '*' ? '%' : '_');
            } else if (quoted || character != '\\') {
                like.append("%_\\".indexOf(character) < 0 ? "" : "\\")
                        .appendCodePoint(inLowerCase ? lowerCase(character) : character);
            }
            quoted = !quoted && character == '\\';
        }
        if (quoted) {
            throw ServiceFailure.invalid("the pattern '" + pattern + "' ends with a backslash: write two to find one");
        }
        return like.isEmpty() ? null : like.toString();
    }
}
