package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.ObjectServiceClient;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes objects, versions and folders. */
@Command(
        name = "rm",
        description = "Delete objects and folders.",
        footer = {
            "",
            "`anvil undelete` brings them back while the history of the bucket has them.",
            "",
            "Examples:",
            "  anvil rm photos/cat.jpg",
            "  anvil rm -r photos/2026"
        })
public final class RemoveObjectsCommand implements Callable<Integer> {
    private static final int PARALLEL = 16;

    @Parameters(
            paramLabel = "BUCKET/KEY",
            arity = "1..*",
            converter = ObjectReference.WithPrefix.class,
            description = "The objects to delete; with -r folders or buckets.")
    private List<ObjectReference> targets = List.of();

    @Option(
            names = {"-r", "--recursive"},
            description = "Delete all objects in the folder. A bucket itself remains.")
    private boolean recursive;

    @Mixin
    private final VersionOption version = new VersionOption();

    @Mixin
    private final BulkTransferOptions bulkOptions = new BulkTransferOptions();

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    private long removed;
    private long failed;

    private record Removal(long removed, long failed, boolean dryRun) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!version.id().isEmpty() && (recursive || targets.size() > 1)) {
            throw new CommandFailure("--version-id applies to one object");
        }
        try (ProgressBar progress = ProgressBar.start("deleting");
                GatewayConnection server = connection.open()) {
            FolderTransfer.Settings settings = bulkOptions.settings(PARALLEL, output, progress);
            ObjectTransfer objects = new ObjectTransfer(
                    server, new ObjectTransfer.Settings(null, UploadPartSizes.MIN_PART_BYTES, 1), progress);
            try (FolderTransfer transfer = new FolderTransfer(objects, settings, progress)) {
                for (ObjectReference reference : targets) {
                    TransferLocation.Remote target = TransferLocation.Remote.of(reference);
                    boolean isFolder = recursive
                            && (transfer.delete(TransferFolder.of(target, server.objects())) || target.isFolder());
                    // With -r, the argument may also be a single object.
                    if (!isFolder) {
                        removeObject(server.objects(), target, settings);
                    }
                }
                FolderTransfer.Totals totals = transfer.finish();
                removed += totals.deleted();
                failed += totals.failed();
            }
        }
        output.show(
                new Removal(removed, failed, bulkOptions.isDryRun()),
                () -> (bulkOptions.isDryRun() ? "dry run: " : "")
                        + HumanReadableText.count(removed, version.id().isEmpty() ? "object" : "version") + " removed");
        return failed == 0 ? 0 : 1;
    }

    private void removeObject(
            ObjectServiceClient objects, TransferLocation.Remote target, FolderTransfer.Settings settings) {
        if (target.key().isEmpty()) {
            throw ObjectFinder.needsRecursive(target);
        }
        if (settings.excluded().test(target.key().substring(target.key().lastIndexOf('/') + 1))) {
            return;
        }
        ObjectFinder finder = new ObjectFinder(objects);
        if (settings.dryRun()) {
            finder.find(target, version.id());
        } else if (!delete(objects, target)) {
            failed++;
            settings.failures()
                    .accept(String.valueOf(finder.missing(target, version.id()).getMessage()));
            return;
        }
        removed++;
        settings.changes().accept("remove " + target);
    }

    /** With the condition, a key without an object gets no delete marker. */
    private boolean delete(ObjectServiceClient objects, TransferLocation.Remote target) {
        try {
            return version.id().isEmpty()
                    ? objects.deleteIfMatch(target.bucket(), target.key(), "*")
                    : objects.deleteVersion(target.bucket(), target.key(), version.id());
        } catch (StatusRuntimeException e) {
            throw ObjectFinder.failure(target, e);
        }
    }
}
