package dev.anvil.cli.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.CreateBucketRequest;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.argument.PointInTimeConverter;
import dev.anvil.cli.output.Terminal;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Puts a bucket or a prefix back to an earlier state. */
@Command(
        name = "restore",
        description = "Put a bucket, or the objects with a prefix, back to an earlier state.",
        footer = {
            "",
            "All objects change at the same moment. Objects that did not exist then are deleted, and stay in the history, so that the restore can be undone.",
            "",
            "Examples:",
            "  anvil restore photos --to '2h ago' --dry-run",
            "  anvil restore photos/2026/ --to 'yesterday 18:00'",
            "  anvil restore photos --to before-import --into photos-old"
        })
public final class RestoreCommand implements Callable<Integer> {
    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Parameters(
            paramLabel = "BUCKET[/PREFIX]",
            converter = ObjectReference.WithPrefix.class,
            description = "The bucket or the prefix to restore.")
    private ObjectReference location = new ObjectReference("", "");

    @Option(
            names = "--to",
            required = true,
            paramLabel = "WHEN",
            converter = PointInTimeConverter.class,
            description = "For example " + PointInTimeConverter.FORMS + ".")
    private PointInTime to = new PointInTime.Time(Instant.EPOCH);

    @Option(names = "--single-key", description = "Restore only the object whose key is PREFIX.")
    private boolean singleKey;

    @Option(names = "--keep-new", description = "Do not delete the objects that were added since then.")
    private boolean keepNew;

    @Option(names = "--yes", description = "Do not ask before discarding newer objects.")
    private boolean confirmed;

    @Option(
            names = "--into",
            paramLabel = "NEW-BUCKET",
            converter = BucketNameConverter.class,
            description = "Create this bucket for the objects, and leave BUCKET as it is.")
    private @Nullable String into;

    @Mixin
    private final ChangeMixin change = new ChangeMixin();

    @Override
    public Integer call() {
        if (singleKey && location.key().isEmpty()) {
            throw new CommandFailure("--single-key needs an object: write BUCKET/KEY");
        }
        ObjectSelection objects = new ObjectSelection(location.bucket(), location.key(), singleKey);
        return history.withBucket(
                objects.bucket(),
                server -> into == null ? restore(server.history(), objects) : restoreInto(server, objects, into));
    }

    private int restore(HistoryServiceBlockingStub server, ObjectSelection objects) {
        PlannedChange planned = plan(server, objects, keepNew);
        String subject = objects + " to " + HistoryOutputFormatter.point(to);
        if (change.isDryRun()) {
            DifferencePages.Summary summary = change.preview(planned);
            return ChangeMixin.showPreview(history, summary, Wording.WILL_REVERT, "restoring " + subject);
        }
        boolean undoable = ChangeMixin.hasHistory(server, objects.bucket());
        if (!confirmed && !(keepNew && undoable)) {
            DifferencePages.Summary summary = change.preview(planned);
            confirmLosses(summary, subject, undoable);
            // An object that is uploaded after the preview must not be deleted without a question.
            planned = plan(server, objects, summary.deleted() == 0);
        }
        return ChangeMixin.report(
                history,
                objects,
                ChangeMixin.run(planned, objects.bucket()),
                undoable,
                "restored " + subject,
                "nothing to restore: " + objects + (keepNew ? " has lost nothing since " : " has not changed since ")
                        + HistoryOutputFormatter.point(to));
    }

    private PlannedChange plan(HistoryServiceBlockingStub server, ObjectSelection objects, boolean keepingNew) {
        return change.withOptions(PlannedChange.restore(
                server, objects.restoreTo(to.toString()).setKeepNew(keepingNew).build()));
    }

    private void confirmLosses(DifferencePages.Summary summary, String subject, boolean undoable) {
        long lost = summary.deleted() + (undoable ? 0 : summary.replaced());
        if (lost == 0) {
            return;
        }
        history.print(ChangeMixin.previewText(summary, Wording.WILL_REVERT, "restoring " + subject));
        if (!undoable) {
            history.print(ChangeMixin.HISTORY_IS_OFF);
        }
        String loss = (undoable ? "delete " : "delete or replace ") + HumanReadableText.count(lost, "newer object");
        if (!Terminal.confirm("Restore, and " + loss + "?")) {
            throw new CommandFailure("nothing was changed, because the restore would " + loss
                    + ": repeat the command with --yes or " + (undoable ? "--keep-new" : "--into"));
        }
    }

    private int restoreInto(GatewayConnection server, ObjectSelection objects, String target) {
        if (change.isDryRun()) {
            DifferencePages.Summary summary = change.preview(server.objects(), objects, to);
            return ChangeMixin.showPreview(
                    history,
                    summary,
                    Wording.WILL_COPY,
                    "restoring " + objects + " as of " + HistoryOutputFormatter.point(to) + " into " + target);
        }
        if (target.equals(objects.bucket())) {
            throw new CommandFailure("--into needs the name of a new bucket; omit it to restore " + target + " itself");
        }
        // An invalid bucket or point in time is refused here, before an empty bucket is left behind.
        var _ = PlannedChange.restore(
                        server.history(), objects.restoreTo(to.toString()).build())
                .dryRun()
                .summarize(0, _ -> false);
        var _ = server.buckets()
                .createBucket(
                        CreateBucketRequest.newBuilder().setBucketName(target).build());
        BucketChange restored = ChangeMixin.run(
                PlannedChange.restore(
                        server.history(),
                        objects.restoreTo(to.toString()).setTargetBucket(target).build()),
                target);
        return history.show(
                new ChangeMixin.Report(target, restored, null),
                () -> "created bucket " + target + " with " + HumanReadableText.count(restored.getAdded(), "object")
                        + " ("
                        + new HumanReadableBytes(restored.getBytes()) + ") from " + objects + " as of "
                        + HistoryOutputFormatter.point(to));
    }
}
