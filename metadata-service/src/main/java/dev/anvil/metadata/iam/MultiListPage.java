package dev.anvil.metadata.iam;

import dev.anvil.model.IamErrorCode;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A page that continues over several lists. Its marker is the name of a list and of its last item on the page, such as
 * {@code User:bob}.
 */
final class MultiListPage {
    /** Returns up to {@code limit} items after a name. */
    interface Source<T> {
        List<T> items(String after, int limit);
    }

    private final String firstList;
    private final String after;
    private int remaining;
    private boolean started;
    private String marker = "";

    MultiListPage(IamPageRequest page) {
        int colon = page.after().indexOf(':');
        this.firstList = page.after().substring(0, Math.max(0, colon));
        this.after = page.after().substring(colon + 1);
        this.started = page.after().isEmpty();
        this.remaining = page.limit();
    }

    /**
     * Writes the items of the next list that belong to this page.
     *
     * @param writer returns the items that it has written, which are fewer if the response is full
     */
    <T> void write(String list, Function<T, String> name, Source<T> source, UnaryOperator<List<T>> writer) {
        boolean continued = !started && list.equals(firstList);
        started |= continued;
        List<T> found = started && marker.isEmpty() ? source.items(continued ? after : "", remaining + 1) : List.of();
        List<T> written = writer.apply(found.subList(0, Math.min(remaining, found.size())));
        if (found.size() > written.size()) {
            marker = list + ":" + (written.isEmpty() ? "" : name.apply(written.getLast()));
        }
        remaining -= written.size();
    }

    void writeEnd(IamXmlWriter result) {
        if (!started) {
            throw new IamFailure(IamErrorCode.VALIDATION_ERROR, "Marker is not the marker of a previous response");
        }
        result.text("IsTruncated", !marker.isEmpty());
        if (!marker.isEmpty()) {
            result.text("Marker", marker);
        }
    }
}
