package dev.anvil.console.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.PlannedChange;
import jakarta.servlet.http.HttpServletRequest;
import java.util.concurrent.atomic.AtomicInteger;

/** Previews and executes changes of many objects within the time that a request to the console may take. */
public final class ChangeRunner {
    /** A page compares about 1,000 keys. */
    private static final int MAX_PAGES = 50;

    /** The server answers each request for the progress after two seconds. */
    private static final int MAX_POLLS = 10;

    private static final String FURTHER_PREVIEW = "furtherPreview";

    private ChangeRunner() {}

    /** Returns the first pages of a dry run. The summary says whether more exist. */
    static DifferencePages.Summary preview(PlannedChange change, int maxListed) {
        AtomicInteger pages = new AtomicInteger();
        return change.dryRun().summarize(maxListed, _ -> pages.incrementAndGet() < MAX_PAGES);
    }

    /**
     * Returns only the first page, so that the person sees something within a second. If more exist, the fragment
     * {@code comparing} says so, and repeats the request for the other pages.
     */
    public static DifferencePages.Summary preview(PlannedChange change, int maxListed, HttpServletRequest request) {
        if (request.getParameter("further") != null) {
            return preview(change, maxListed);
        }
        DifferencePages.Summary first = change.dryRun().summarize(maxListed, _ -> false);
        if (!first.complete()) {
            request.setAttribute(
                    FURTHER_PREVIEW, request.getRequestURI() + "?further=true&" + request.getQueryString());
        }
        return first;
    }

    static boolean continuesPreview(HttpServletRequest request) {
        return request.getAttribute(FURTHER_PREVIEW) != null;
    }

    /** Starts a change and waits for its end. A large one may still be prepared, or be visible already. */
    static BucketChange run(PlannedChange change) {
        AtomicInteger polls = new AtomicInteger();
        return change.await(change.start(), _ -> polls.incrementAndGet() <= MAX_POLLS);
    }
}
