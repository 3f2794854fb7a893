package dev.anvil.s3.http;

import dev.anvil.s3.error.S3ErrorException;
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
        for (Parameter parameter : all) {
            if (parameter.name.equals(name)) {
                return true;
            }
        }
        return false;
    }

    /** Returns all values of a parameter that may be repeated. Their order must have no meaning. */
    public List<String> values(String name) {
        return all.stream()
                .filter(parameter -> parameter.name.equals(name))
                .map(Parameter::value)
                .toList();
    }

    /** Like {@link #get}. */
    public Optional<String> first(String name) {
        return Optional.ofNullable(get(name));
    }

    /**
     * Returns the value of a parameter that has only one. A signature does not cover the order of repeated parameters,
     * so if one of several values counted, anybody could choose it.
     *
     * @throws S3ErrorException if the parameter has different values
     */
    public @Nullable String get(String name) {
        String value = null;
        for (Parameter parameter : all) {
            if (parameter.name.equals(name)) {
                if (value != null && !value.equals(parameter.value)) {
                    throw S3ErrorException.invalidArgument(
                            "The parameter '" + name + "' has different values. Please send only one.", name);
                }
                value = parameter.value;
            }
        }
        return value;
    }
}
