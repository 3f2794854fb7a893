package dev.anvil.metadata.iam;

import dev.anvil.metadata.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The requested part of a list.
 *
 * @param after the position of the last item of the previous page, which is the marker; empty for the first page
 */
record IamPageRequest(String after, int limit) {
    private static final int MAX_LARGE_ROWS = 100;

    /** Returns a smaller page, for rows of several kilobytes. As on AWS, a page can have fewer items than requested. */
    IamPageRequest ofLargeRows() {
        return new IamPageRequest(after, Math.min(limit, MAX_LARGE_ROWS));
    }

    /** Returns the number of rows to query: one more than the page has, which tells whether it is the last page. */
    int rows() {
        return limit + 1;
    }

    /** Writes the items and the marker of the next page. The rows are sorted by their markers. */
    <T> void write(
            IamXmlWriter result,
            String element,
            List<T> rows,
            Function<T, String> marker,
            BiConsumer<IamXmlWriter, T> item) {
        List<T> written = new ArrayList<>();
        result.element(
                element,
                list -> written.addAll(list.membersUntilFull(rows.subList(0, Math.min(limit, rows.size())), item)));
        writeEnd(result, new Page<>(written, written.size() < rows.size()), marker);
    }

    /** Writes a list of texts, each of which is its own marker. */
    void writeTexts(IamXmlWriter result, String element, List<String> rows) {
        Page<String> page = Page.of(rows, limit, row -> row);
        result.texts(element, page.items());
        writeEnd(result, page, text -> text);
    }

    private static <T> void writeEnd(IamXmlWriter result, Page<T> page, Function<T, String> marker) {
        result.text("IsTruncated", page.more());
        if (page.more()) {
            result.text("Marker", marker.apply(page.items().getLast()));
        }
    }
}
