package dev.anvil.console.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.PlannedChange;
import java.util.concurrent.atomic.AtomicInteger;

/** Previews and executes changes of many objects within the time that a request to the console may take. */
public final class ChangeRunner {
    /** A page compares about 1,000 keys. */
    private static final int MAX_PAGES = 50;

    /** The server answers each request for the progress after two seconds. */
    private static final int MAX_POLLS = 10;

    private ChangeRunner() {}

    /** Returns the first pages of a dry run. The summary says whether more exist. */
    public static DifferencePages.Summary preview(PlannedChange change, int maxListed) {
        AtomicInteger pages = new AtomicInteger();
        return change.dryRun().summarize(maxListed, _ -> pages.incrementAndGet() < MAX_PAGES);
    }

    /** Starts a change and waits for its end. A large one may still be prepared, or be visible already. */
    static BucketChange run(PlannedChange change) {
        AtomicInteger polls = new AtomicInteger();
        return change.await(change.start(), _ -> polls.incrementAndGet() <= MAX_POLLS);
    }
}
