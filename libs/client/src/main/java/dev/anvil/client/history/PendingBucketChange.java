package dev.anvil.client.history;

import dev.anvil.api.v1.ChangeOptions;
import dev.anvil.api.v1.ChangeResponse;
import java.util.function.Function;
import java.util.function.Predicate;

/** A restore, an undeletion or a merge that has not been sent yet. */
public final class PendingBucketChange {
    private final Function<ChangeOptions, ChangeResponse> request;
    private final Function<String, BucketChangeInfo> progress;

    /** @param progress returns the state of the change with an id, after waiting a moment for its end */
    PendingBucketChange(Function<ChangeOptions, ChangeResponse> request, Function<String, BucketChangeInfo> progress) {
        this.request = request;
        this.progress = progress;
    }

    /** With {@code keep}, the change accepts objects whose encryption the bucket does not allow for new ones. */
    public PendingBucketChange keepingEncryption(boolean keep) {
        return new PendingBucketChange(
                options -> request.apply(
                        options.toBuilder().setKeepEncryption(keep).build()),
                progress);
    }

    /** Returns the differences that the change would make. */
    public DifferencePages dryRun() {
        return new DifferencePages(token -> request.apply(ChangeOptions.newBuilder()
                        .setDryRun(true)
                        .setPageToken(token)
                        .build())
                .getDryRun());
    }

    /** Starts the change. It continues on the server, whatever happens to the client. */
    public BucketChangeInfo start() {
        return BucketChangeInfo.of(
                request.apply(ChangeOptions.getDefaultInstance()).getChange());
    }

    /**
     * Returns the last state of a change that {@link #start} has returned.
     *
     * @param proceed is called with each state before the end, and returns whether to wait for the next one
     */
    public BucketChangeInfo await(BucketChangeInfo started, Predicate<BucketChangeInfo> proceed) {
        BucketChangeInfo change = started;
        while (!change.hasEnded() && proceed.test(change)) {
            change = progress.apply(change.id());
        }
        return change;
    }
}
