package dev.anvil.metadata;

import java.util.List;
import java.util.function.Function;

/** A page of a list, and whether more items follow. */
public record Page<T>(List<T> items, boolean more) {

    /**
     * If clients decide about the size of the items, a page ends after the item with which it reaches this size. A
     * request has 3 MiB, and a page is copied several times on its way.
     */
    public static final int MAX_BYTES = 512 << 10;

    public Page {
        items = List.copyOf(items);
    }

    /** Creates a page from a query for {@code limit + 1} rows; the additional row tells whether more items follow. */
    public static <R, T> Page<T> of(List<R> rows, int limit, Function<R, T> toItem) {
        return new Page<>(rows.stream().limit(limit).map(toItem).toList(), rows.size() > limit);
    }
}
