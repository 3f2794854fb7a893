package dev.anvil.client.history;

import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.ChangeOptions;
import dev.anvil.api.v1.ChangeResponse;
import dev.anvil.api.v1.GetChangeRequest;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.MergeRequest;
import dev.anvil.api.v1.RestoreRequest;
import dev.anvil.api.v1.UndeleteRequest;
import dev.anvil.api.v1.UndoRequest;
import java.util.function.Function;
import java.util.function.Predicate;

/** A restore, an undeletion, an undo or a merge that has not been sent yet. */
public final class PlannedChange {
    private final HistoryServiceBlockingStub server;
    private final String changedBucket;
    private final Function<ChangeOptions, ChangeResponse> request;
    private final boolean skipsConflicts;

    private PlannedChange(
            HistoryServiceBlockingStub server, String changedBucket, Function<ChangeOptions, ChangeResponse> request) {
        this(server, changedBucket, request, false);
    }

    private PlannedChange(
            HistoryServiceBlockingStub server,
            String changedBucket,
            Function<ChangeOptions, ChangeResponse> request,
            boolean skipsConflicts) {
        this.server = server;
        this.changedBucket = changedBucket;
        this.request = request;
        this.skipsConflicts = skipsConflicts;
    }

    /** Puts objects back to their state at a point in time. */
    public static PlannedChange restore(HistoryServiceBlockingStub server, RestoreRequest request) {
        return new PlannedChange(
                server,
                request.getTargetBucket().isEmpty() ? request.getBucket() : request.getTargetBucket(),
                options ->
                        server.restore(request.toBuilder().setOptions(options).build()));
    }

    /**
     * Brings deleted objects back, and changes no others.
     *
     * @param deletedAfter a point in time, or empty for all objects that are still kept
     */
    public static PlannedChange undelete(
            HistoryServiceBlockingStub server, ObjectSelection objects, String deletedAfter) {
        UndeleteRequest request = UndeleteRequest.newBuilder()
                .setBucket(objects.bucket())
                .setPrefix(objects.prefix())
                .setSingleKey(objects.singleKey())
                .setDeletedAfter(deletedAfter)
                .build();
        return new PlannedChange(
                server,
                objects.bucket(),
                options ->
                        server.undelete(request.toBuilder().setOptions(options).build()));
    }

    /** Takes back what one author did. Objects with a conflict stay as they are. */
    public static PlannedChange undo(HistoryServiceBlockingStub server, UndoRequest request) {
        return new PlannedChange(
                server,
                request.getBucket(),
                options -> server.undo(request.toBuilder().setOptions(options).build()),
                true);
    }

    /** With {@code overwrite} the objects of the branch resolve conflicts, which otherwise stop the merge. */
    public static PlannedChange merge(HistoryServiceBlockingStub server, Branch branch, boolean overwrite) {
        MergeRequest request = MergeRequest.newBuilder()
                .setBucket(branch.getName())
                .setTargetBucket(branch.getBaseBucket())
                .setOverwrite(overwrite)
                .build();
        return new PlannedChange(
                server,
                branch.getBaseBucket(),
                options -> server.merge(request.toBuilder().setOptions(options).build()));
    }

    /** With {@code keep}, the change accepts objects whose encryption the bucket does not allow for new ones. */
    public PlannedChange keepingEncryption(boolean keep) {
        return new PlannedChange(
                server,
                changedBucket,
                options -> request.apply(
                        options.toBuilder().setKeepEncryption(keep).build()),
                skipsConflicts);
    }

    /** Returns the differences that the change would make. */
    public DifferencePages dryRun() {
        return new DifferencePages(
                token -> request.apply(ChangeOptions.newBuilder()
                                .setDryRun(true)
                                .setPageToken(token)
                                .build())
                        .getDryRun(),
                skipsConflicts);
    }

    /** Starts the change. It continues on the server, whatever happens to the client. */
    public BucketChange start() {
        return request.apply(ChangeOptions.getDefaultInstance()).getChange();
    }

    /**
     * Returns the last state of a change that {@link #start} has returned.
     *
     * @param proceed is called with each state before the end, and returns whether to wait for the next one
     */
    public BucketChange await(BucketChange started, Predicate<BucketChange> proceed) {
        BucketChange change = started;
        while (!HistoryMessages.hasEnded(change) && proceed.test(change)) {
            change = server.getChange(GetChangeRequest.newBuilder()
                    .setBucket(changedBucket)
                    .setChangeId(change.getChangeId())
                    .build());
        }
        return change;
    }
}
