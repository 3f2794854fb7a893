package dev.anvil.model;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads a list page by page, so that a caller that filters it or stops early never holds all of it. */
public final class LazyPages {

    private LazyPages() {}

    /** Returns the pages. Each one after the first is requested when the stream reaches it. */
    public static <P> Stream<P> of(P first, Predicate<P> hasNext, UnaryOperator<P> next) {
        return Stream.iterate(
                        Optional.of(first),
                        Optional::isPresent,
                        page -> page.filter(hasNext).map(next))
                .map(Optional::orElseThrow);
    }

    /**
     * Returns the pages of a list of IAM.
     *
     * @param text returns the text of an element of a page, or an empty text
     */
    public static <P> Stream<P> ofIam(
            Map<String, String> parameters, Function<Map<String, String>, P> call, BiFunction<P, String, String> text) {
        return of(call.apply(parameters), page -> !text.apply(page, "Marker").isEmpty(), page -> {
            Map<String, String> next = new HashMap<>(parameters);
            next.put("Marker", text.apply(page, "Marker"));
            return call.apply(next);
        });
    }
}
