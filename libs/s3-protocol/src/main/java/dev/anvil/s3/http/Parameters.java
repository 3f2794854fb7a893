package dev.anvil.s3.http;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The decoded query parameters in their original order. A parameter without a value has an empty one. */
public record Parameters(List<Parameter> all) {
    public static final Parameters NONE = new Parameters(List.of());

    /** A query parameter. */
    public record Parameter(String name, String value) {}

    public Parameters {
        all = List.copyOf(all);
    }

    public static Parameters parse(@Nullable String rawQuery) {
        return rawQuery == null || rawQuery.isEmpty() ? NONE : new Parameters(PercentDecoder.parameters(rawQuery));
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
