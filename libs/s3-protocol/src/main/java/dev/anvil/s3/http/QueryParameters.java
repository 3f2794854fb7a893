package dev.anvil.s3.http;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The decoded query parameters in their original order. A parameter without a value has an empty one. */
public record QueryParameters(List<Parameter> all) {
    public static final QueryParameters NONE = new QueryParameters(List.of());

    /** A query parameter. */
    public record Parameter(String name, String value) {}

    public QueryParameters {
        all = List.copyOf(all);
    }

    public static QueryParameters parse(@Nullable String rawQuery) {
        return rawQuery == null || rawQuery.isEmpty() ? NONE : new QueryParameters(PercentDecoder.parameters(rawQuery));
    }

    public boolean contains(String name) {
        return get(name) != null;
    }

    public Optional<String> first(String name) {
        return Optional.ofNullable(get(name));
    }

    public @Nullable String get(String name) {
        for (Parameter parameter : all) {
            if (parameter.name.equals(name)) {
                return parameter.value;
            }
        }
        return null;
    }
}
