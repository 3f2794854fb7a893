package dev.anvil.client;

import java.util.Optional;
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
}
