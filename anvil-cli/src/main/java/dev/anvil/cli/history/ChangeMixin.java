package dev.anvil.cli.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.cli.output.StatusLine;
import dev.anvil.client.ObjectServiceClient;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What the commands for restores, undeletions, undos and merges share: the dry run, the progress and the report. */
final class ChangeMixin {
    static final String HISTORY_IS_OFF = "the history of the bucket is off, so this cannot be undone";

    @Option(names = "--dry-run", description = "Change nothing, and list what would change.")
    private boolean dryRun;

    @Option(
            names = "--keep-encryption",
            description =
                    "Accept unencrypted objects although the bucket has a default encryption, and SSE-C although it blocks that.")
    private boolean keepEncryption;

    @Mixin
    private final DifferenceListMixin differences = new DifferenceListMixin();

    /** @param undo the command that undoes the change, or null if there is none */
    record Report(
            String bucket, BucketChange change, @Nullable String undo) {}

    boolean isDryRun() {
        return dryRun;
    }

    PlannedChange withOptions(PlannedChange planned) {
        return planned.keepingEncryption(keepEncryption);
    }

    DifferencePages.Summary preview(PlannedChange planned) {
        return differences.summarize(planned.dryRun());
    }

    /** Previews a restore into a bucket that does not exist yet. */
    DifferencePages.Summary preview(ObjectServiceClient server, ObjectSelection objects, PointInTime at) {
        return differences.summarizeAsAdded(server, objects, at);
    }

    /**
     * Prints a dry run and returns the exit code. Throws if the encryption settings would refuse the change.
     *
     * @param subject what would be done, for example "merging a into b"
     */
    static int showPreview(
            HistoryCommandMixin history, DifferencePages.Summary summary, Wording wording, String subject) {
        int status = history.show(summary, () -> previewText(summary, wording, "dry run: " + subject));
        if (summary.encryptionRefused() > 0) {
            throw new CommandFailure(
                    "this would be refused, because the encryption settings of the bucket do not allow "
                            + HumanReadableText.count(summary.encryptionRefused(), "object")
                            + ". Copy such objects from their branch or from BUCKET--at-POINT, which encrypts them anew,"
                            + " or add --keep-encryption");
        }
        return status;
    }

    static String previewText(DifferencePages.Summary summary, Wording wording, String subject) {
        return DifferenceListMixin.list(summary, wording)
                + subject
                + (summary.objects() == 0
                        ? " would change nothing"
                        : " would change " + HumanReadableText.count(summary.objects(), "object") + ": "
                                + HistoryOutputFormatter.totals(summary, wording))
                + HistoryOutputFormatter.skipped(summary.skipped())
                + (summary.grantsRemoved() == 0
                        ? ""
                        : "\n" + HumanReadableText.count(summary.grantsRemoved(), "object")
                                + " would return without the grants that the bucket blocks or you may not give");
    }

    /** Waits for the end of a change, so that the next command can change the bucket again. */
    static BucketChange await(PlannedChange planned, BucketChange started, String bucket) {
        try (StatusLine status = new StatusLine()) {
            return planned.await(started, change -> {
                status.show(
                        HistoryMessages.isVisible(change)
                                ? "visible; storing "
                                        + HumanReadableText.count(HistoryMessages.objects(change), "object")
                                        + " (continues after Ctrl-C)"
                                : "preparing: " + HumanReadableText.count(HistoryMessages.objects(change), "object")
                                        + " (continues after Ctrl-C)");
                return true;
            });
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            if (code == Status.Code.RESOURCE_EXHAUSTED || code == Status.Code.FAILED_PRECONDITION) {
                // The change has ended: it was refused or cancelled.
                throw e;
            }
            throw new CommandFailure(
                    "the change continues on the server, but its progress is not available (" + e.getMessage()
                            + "). `anvil history " + bucket + "` shows its state",
                    e);
        }
    }

    static BucketChange run(PlannedChange planned, String bucket) {
        return await(planned, planned.start(), bucket);
    }

    /** A caller may be allowed to change a bucket but not to read its settings. The history then counts as on. */
    static boolean hasHistory(HistoryServiceBlockingStub server, String bucket) {
        try {
            return HistoryMessages.isOn(server.getHistory(
                    GetHistoryRequest.newBuilder().setBucket(bucket).build()));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.PERMISSION_DENIED) {
                throw e;
            }
            return true;
        }
    }

    /**
     * Prints the result of a change with the command that undoes it, and returns the exit code.
     *
     * @param done what was done, for example "merged a into b"
     * @param unchanged the text for a change without objects
     */
    static int report(
            HistoryCommandMixin history,
            ObjectSelection objects,
            BucketChange change,
            boolean undoable,
            String done,
            String unchanged) {
        if (HistoryMessages.objects(change) == 0) {
            return history.show(new Report(objects.bucket(), change, null), () -> unchanged);
        }
        String undo = undoable ? history.undoCommand(objects, change) : null;
        return history.show(
                new Report(objects.bucket(), change, undo),
                () -> done + ": " + HistoryOutputFormatter.totals(change)
                        + HistoryOutputFormatter.skipped(change.getSkipped()) + "\n"
                        + (undoable ? "to undo this: " + undo : HISTORY_IS_OFF));
    }
}
