package dev.anvil.metadata.listing;

import com.google.protobuf.Timestamp;
import dev.anvil.api.v1.FindFilter;
import dev.anvil.api.v1.FindFilter.Entry;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Validates the conditions of a search, and translates them for the SQL. An empty text is no condition. */
final class SearchFilter {
    private static final int MAX_PATTERN_CHARS = 255;
    private static final int MAX_VALUE_CHARS = 2_048;
    private static final int MAX_ENTRIES = 10;
    private static final long MIN_SECONDS =
            Instant.parse("0001-01-02T00:00:00Z").getEpochSecond();
    private static final long MAX_SECONDS =
            Instant.parse("9999-12-31T00:00:00Z").getEpochSecond();
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private SearchFilter() {}

    static void requireValid(FindFilter filter) {
        String name = filter.getName();
        String contentType = filter.getContentType();
        filter.getTagsList().forEach(SearchFilter::requireValidEntry);
        filter.getMetadataList().forEach(SearchFilter::requireValidEntry);
        requireText("the pattern for the name", name, MAX_PATTERN_CHARS);
        requireText("the pattern for the path", filter.getPath(), MAX_PATTERN_CHARS);
        requireText("the pattern for the content type", contentType, MAX_PATTERN_CHARS);
        requireText("the author", filter.getAuthor(), MAX_VALUE_CHARS);
        requireSize(filter.getLargerThan());
        requireSize(filter.getSmallerThan());
        if (name.contains("/")) {
            throw ServiceFailure.invalid(
                    "the name '" + name + "' contains a slash: use the filter for the path instead");
        }
        if (contentType.contains(";")) {
            throw ServiceFailure.invalid("the content type '" + contentType + "' has parameters: leave them out");
        }
        if (filter.getTagsCount() > MAX_ENTRIES || filter.getMetadataCount() > MAX_ENTRIES) {
            throw ServiceFailure.invalid(
                    "a filter can have at most " + MAX_ENTRIES + " tags, and as many entries of metadata");
        }
    }

    private static void requireValidEntry(Entry entry) {
        if (entry.getName().isEmpty()) {
            throw ServiceFailure.invalid("a filter for a tag or for metadata has no name: write NAME or NAME=VALUE");
        }
        requireText("the name of a tag or of metadata", entry.getName(), MAX_VALUE_CHARS);
        requireText("the value for '" + entry.getName() + "'", entry.getValue(), MAX_VALUE_CHARS);
    }

    private static void requireText(String what, String text, int maxChars) {
        if (PostgresTextValidator.of(what, text).length() > maxChars) {
            throw ServiceFailure.invalid(what + " has more than " + maxChars + " characters");
        }
    }

    private static void requireSize(long size) {
        if (size < 0) {
            throw ServiceFailure.invalid("the size " + size + " is negative");
        }
    }

    static int patternChars(FindFilter filter) {
        return filter.getName().length()
                + filter.getPath().length()
                + filter.getContentType().length();
    }

    /** Returns the argument {@code p_filter} of {@code search_objects}. */
    static String toJson(FindFilter filter, String accountId) {
        ObjectNode json = JSON.createObjectNode()
                .put("name", likePattern(filter.getName(), filter.getIgnoreCase()))
                .put("path", likePattern(filter.getPath(), filter.getIgnoreCase()))
                .put("contentType", likePattern(filter.getContentType(), true))
                .put("largerThan", filter.hasLargerThan() ? Long.valueOf(filter.getLargerThan()) : null)
                .put("smallerThan", filter.hasSmallerThan() ? Long.valueOf(filter.getSmallerThan()) : null)
                .put("newerThan", filter.hasNewerThan() ? time(filter.getNewerThan()) : null)
                .put("olderThan", filter.hasOlderThan() ? time(filter.getOlderThan()) : null)
                .put("author", filter.getAuthor().isEmpty() ? null : filter.getAuthor())
                .put("account", accountId)
                .put("deleted", filter.getDeleted());
        addCases(json, filter.getIgnoreCase() ? filter.getName() + filter.getPath() : "");
        for (Entry tag : filter.getTagsList()) {
            ObjectNode wanted = json.withArrayProperty("tags").addObject().put("key", tag.getName());
            if (tag.hasValue()) {
                wanted.put("value", tag.getValue());
            }
        }
        ObjectNode values = json.putObject("metadataValues");
        for (Entry entry : filter.getMetadataList()) {
            String stored = entry.getName().toLowerCase(Locale.ROOT).replaceFirst("^x-amz-meta-", "");
            if (values.has(stored)) {
                throw ServiceFailure.invalid("the filter names the metadata '" + stored + "' twice");
            }
            json.withArrayProperty("metadataNames").add(stored);
            if (entry.hasValue()) {
                values.put(stored, entry.getValue());
            }
        }
        return json.toString();
    }

    /** No object has a time outside the years that PostgreSQL can parse. */
    private static String time(Timestamp time) {
        return Instant.ofEpochSecond(Math.clamp(time.getSeconds(), MIN_SECONDS, MAX_SECONDS), time.getNanos())
                .toString();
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
