package dev.anvil.cli.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.argument.PointInTimeConverter;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings deleted objects back. */
@Command(
        name = "undelete",
        description = "Bring deleted objects back. No other object changes.",
        footer = {
            "",
            "For overwritten objects, and those that only a snapshot still has, use `anvil restore`.",
            "",
            "Examples:",
            "  anvil undelete photos/cat.jpg",
            "  anvil undelete --recursive photos/2026/ --since '10m ago'"
        })
public final class UndeleteObjectsCommand implements Callable<Integer> {
    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Parameters(
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithPrefix.class,
            description = "The deleted object; with --recursive a bucket or a folder.")
    private ObjectReference location = new ObjectReference("", "");

    @Option(
            names = {"-r", "--recursive"},
            description = "Bring back all deleted objects in the folder.")
    private boolean recursive;

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            converter = PointInTimeConverter.class,
            description =
                    "Only objects that were deleted after this time (default: all that the history has). For example "
                            + PointInTimeConverter.FORMS + ".")
    private @Nullable PointInTime since;

    @Mixin
    private final ChangeMixin change = new ChangeMixin();

    @Override
    public Integer call() {
        if (!recursive && location.key().isEmpty()) {
            throw new CommandFailure(
                    "'" + location.bucket() + "' is a bucket: use --recursive to bring back all its deleted"
                            + " objects, or `anvil bucket undelete` if the bucket itself was deleted");
        }
        ObjectSelection objects =
                new ObjectSelection(location.bucket(), recursive ? location.folder() : location.key(), !recursive);
        return history.withBucket(objects.bucket(), server -> undelete(server.history(), objects));
    }

    private int undelete(HistoryServiceBlockingStub server, ObjectSelection objects) {
        PlannedChange planned =
                change.withOptions(PlannedChange.undelete(server, objects, since == null ? "" : since.toString()));
        if (change.isDryRun()) {
            DifferencePages.Summary summary = change.preview(planned);
            return ChangeMixin.showPreview(history, summary, Wording.WILL_REVERT, "undeleting " + objects);
        }
        BucketChange undeleted = ChangeMixin.run(planned, objects.bucket());
        if (HistoryMessages.objects(undeleted) == 0) {
            throw new CommandFailure(nothingFound(objects));
        }
        String undo = history.undoCommand(objects, undeleted);
        return history.show(
                new ChangeMixin.Report(objects.bucket(), undeleted, undo),
                () -> "brought back "
                        + (recursive ? HumanReadableText.count(undeleted.getAdded(), "object") + " in " : "") + objects
                        + " (" + new HumanReadableBytes(undeleted.getBytes()) + ")\nto undo this: " + undo);
    }

    private String nothingFound(ObjectSelection objects) {
        return "the history has no object " + (recursive ? "in " : "") + objects + " that is deleted"
                + (since == null ? "" : " since " + HistoryOutputFormatter.point(since)) + ". "
                + (recursive ? "For a single object omit --recursive. " : "For a folder add --recursive. ")
                + "For overwritten objects, and those that only a snapshot still has, use `anvil restore`;"
                + " `anvil history " + objects.bucket()
                + "` shows how far the history goes back";
    }
}
