package dev.anvil.memorycatalogue;

import dev.anvil.catalogue.listing.CommonPrefix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A page of a listing of objects, versions or uploads, with the markers of the next page. */
record ListingPage<E>(List<E> entries, boolean more, String nextKey, String nextId) {
    /** The order of UTF-8. */
    static final Comparator<String> KEY_ORDER =
            Comparator.comparing(key -> key.codePoints().toArray(), Arrays::compare);

    /** @param id distinguishes the entries of a key */
    record Row<E>(String key, String id, E entry) {}

    /** @param afterId if it is not empty, the page begins within the entries of the key {@code afterKey} */
    record Query(String prefix, String delimiter, String afterKey, String afterId, int limit) {}

    /** @param rows all entries of the bucket in their order */
    static <E> ListingPage<E> of(List<Row<E>> rows, Query query, Function<CommonPrefix, E> asEntry) {
        int first = IntStream.range(0, rows.size())
                .filter(i ->
                        rows.get(i).key.equals(query.afterKey) && rows.get(i).id.equals(query.afterId))
                .map(i -> i + 1)
                .findFirst()
                .orElse(0);
        List<E> entries = new ArrayList<>();
        Row<E> last = null;
        for (Row<E> row : rows.subList(first, query.limit == 0 ? first : rows.size())) {
            int cut = query.delimiter.isEmpty() ? -1 : row.key.indexOf(query.delimiter, query.prefix.length());
            String name = cut < 0 ? row.key : row.key.substring(0, cut + query.delimiter.length());
            Row<E> next = cut < 0 ? row : new Row<>(name, "", asEntry.apply(new CommonPrefix(name)));
            int order = KEY_ORDER.compare(name, query.afterKey);
            if (!row.key.startsWith(query.prefix)
                    || order < 0
                    || (order == 0 && query.afterId.isEmpty())
                    || next.equals(last)) {
                continue;
            } else if (last != null && entries.size() == query.limit) {
                return new ListingPage<>(entries, true, last.key, last.id);
            }
            entries.add(next.entry);
            last = next;
        }
        return new ListingPage<>(entries, false, "", "");
    }
}
