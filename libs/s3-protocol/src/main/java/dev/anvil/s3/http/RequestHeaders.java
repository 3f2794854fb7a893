package dev.anvil.s3.http;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The headers of a request, with lower-case names. Records which of them were read, so that the others can be refused
 * or reported as ignored.
 */
public final class RequestHeaders {
    /** A header, which copies of the headers share. */
    private static final class Field {
        private final List<String> values;
        private boolean read;

        Field(List<String> values) {
            this.values = values;
        }
    }

    private final Map<String, Field> fields = new HashMap<>();

    private RequestHeaders() {}

    public static RequestHeaders of(Map<String, List<String>> fields) {
        RequestHeaders headers = new RequestHeaders();
        fields.forEach((name, values) -> values.forEach(value -> headers.add(name, value)));
        return headers;
    }

    /** Takes the fields in the order of the request. */
    public static RequestHeaders of(int count, IntFunction<String> name, IntFunction<String> value) {
        RequestHeaders headers = new RequestHeaders();
        for (int index = 0; index < count; index++) {
            headers.add(name.apply(index), value.apply(index));
        }
        return headers;
    }

    private void add(String name, String value) {
        fields.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> new Field(new ArrayList<>(1)))
                .values
                .add(value);
    }

    /** Returns the first value. */
    public Optional<String> first(String name) {
        return Optional.ofNullable(get(name));
    }

    public @Nullable String get(String name) {
        Field field = fields.get(name.toLowerCase(Locale.ROOT));
        if (field == null || field.values.isEmpty()) {
            return null;
        }
        field.read = true;
        return field.values.getFirst();
    }

    /** Returns the values of a header that may be repeated. */
    public List<String> values(String name) {
        return contains(name) ? all(name) : List.of();
    }

    /** Returns all values for signatures, policies and forwarding. The header does not count as read. */
    public List<String> all(String name) {
        Field field = fields.get(name.toLowerCase(Locale.ROOT));
        return field == null ? List.of() : field.values;
    }

    public boolean contains(String name) {
        return get(name) != null;
    }

    /** Returns the names of the headers that were not read, in any order. */
    public List<String> unread() {
        List<String> unread = new ArrayList<>(fields.size());
        fields.forEach((name, field) -> {
            if (!field.read) {
                unread.add(name);
            }
        });
        return unread;
    }

    /** For a request that another server handles. */
    public void markAllRead() {
        fields.values().forEach(field -> field.read = true);
    }

    /** Returns a copy without the headers that start with the prefix. */
    public RequestHeaders withoutPrefix(String prefix) {
        RequestHeaders copy = new RequestHeaders();
        fields.forEach((name, field) -> {
            if (!name.startsWith(prefix)) {
                copy.fields.put(name, field);
            }
        });
        return copy;
    }

    /** Returns a copy with these headers, whose names must be in lower case. Existing values are replaced. */
    public RequestHeaders with(Map<String, String> additional) {
        RequestHeaders copy = new RequestHeaders();
        copy.fields.putAll(fields);
        additional.forEach((name, value) -> copy.fields.put(name, new Field(List.of(value))));
        return copy;
    }

    /** Returns the lower-case names in any order. */
    public Set<String> names() {
        return Collections.unmodifiableSet(fields.keySet());
    }

    /** Returns the headers that start with the prefix, without it. Multiple values are joined by commas. */
    public SequencedMap<String, String> withPrefix(String prefix) {
        SequencedMap<String, String> matching = new TreeMap<>();
        fields.forEach((name, field) -> {
            if (name.startsWith(prefix)) {
                field.read = true;
                matching.put(name.substring(prefix.length()), String.join(",", field.values));
            }
        });
        return matching;
    }
}
