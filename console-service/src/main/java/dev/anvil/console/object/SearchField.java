package dev.anvil.console.object;

import dev.anvil.api.v1.FindFilter;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.FindFilters;
import dev.anvil.console.page.ProblemException;
import dev.anvil.model.HumanDurationFormat;
import jakarta.servlet.http.HttpServletRequest;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import org.springframework.http.HttpStatus;

/** The fields of the dialog "Filters". Each has the name of an option of {@code anvil find}. */
public enum SearchField {
    LARGER("larger", "Larger than", "10MB"),
    SMALLER("smaller", "Smaller than", "1GB"),
    NEWER_THAN("newer-than", "Newer than", "2h"),
    OLDER_THAN("older-than", "Older than", "90d"),
    TAG("tag", "Tag", "status=draft"),
    METADATA("metadata", "Metadata", "camera=x100"),
    CONTENT_TYPE("content-type", "Content type", "image/*"),
    AUTHOR("by", "Author", "a user, key or role");

    private final String parameter;
    private final String label;
    private final String example;

    SearchField(String parameter, String label, String example) {
        this.parameter = parameter;
        this.label = label;
        this.example = example;
    }

    public String parameter() {
        return parameter;
    }

    public String label() {
        return label;
    }

    public String example() {
        return example;
    }

    /** Returns the fields that are filled in. */
    static Map<SearchField, String> valuesIn(HttpServletRequest request) {
        Map<SearchField, String> filled = new EnumMap<>(SearchField.class);
        for (SearchField field : values()) {
            String value = request.getParameter(field.parameter);
            if (value != null && !value.isBlank()) {
                filled.put(field, value.strip());
            }
        }
        return filled;
    }

    void addTo(FindFilter.Builder filter, String value, Instant now) {
        try {
            switch (this) {
                case LARGER -> filter.setLargerThan(FindFilters.size(value));
                case SMALLER -> filter.setSmallerThan(FindFilters.size(value));
                case NEWER_THAN -> filter.setNewerThan(MessageTimes.message(now.minus(age(value))));
                case OLDER_THAN -> filter.setOlderThan(MessageTimes.message(now.minus(age(value))));
                case TAG -> filter.addTags(FindFilters.entry(value));
                case METADATA -> filter.addMetadata(FindFilters.entry(value));
                case CONTENT_TYPE -> filter.setContentType(value);
                case AUTHOR -> filter.setAuthor(value);
            }
        } catch (IllegalArgumentException | DateTimeException _) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST,
                    "'" + value + "' is not valid for “" + label + "”",
                    "Write for example " + example + ".");
        }
    }

    private static Duration age(String text) {
        return HumanDurationFormat.parse(text).orElseThrow(IllegalArgumentException::new);
    }
}
