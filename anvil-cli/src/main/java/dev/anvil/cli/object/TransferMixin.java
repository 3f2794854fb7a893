package dev.anvil.cli.object;

import dev.anvil.cli.argument.SizeLimitConverter;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What cp, mv and sync share: the options of transfers, the connection, the progress and the report. */
final class TransferMixin {
    private static final int MAX_PARALLEL = 32;

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Option(
            names = "--content-type",
            paramLabel = "TYPE",
            description = "The content type of uploads (default: derived from the name of the file).")
    private @Nullable String contentType;

    @Option(
            names = "--part-size",
            paramLabel = "SIZE",
            defaultValue = "16MiB",
            converter = SizeLimitConverter.class,
            description =
                    "The size of a part; files of at least two parts are uploaded in parts (default: ${DEFAULT-VALUE}).")
    private OptionalLong partBytes = OptionalLong.empty();

    @Option(
            names = "--parallel",
            paramLabel = "N",
            defaultValue = "8",
            description = "The number of parallel transfers of files, and of parts (default: ${DEFAULT-VALUE}).")
    private int parallel;

    private record Copied(String source, String target, long size, String etag, boolean dryRun) {}

    interface FolderWork {
        void submit(FolderTransfer transfer, TransferFolder source, TransferFolder target)
                throws IOException, InterruptedException;
    }

    /** With {@code --part-size none}, no file is large enough for parts. */
    long partBytes() {
        return Math.max(UploadPartSizes.MIN_PART_BYTES, partBytes.orElse(Long.MAX_VALUE / 4));
    }

    private ObjectTransfer.Settings settings() {
        return new ObjectTransfer.Settings(contentType, partBytes(), Math.clamp(parallel, 1, MAX_PARALLEL));
    }

    /** Copies one file or object, and returns the exit code. */
    int copyOne(TransferLocation source, String versionId, TransferLocation target, boolean dryRun)
            throws IOException, InterruptedException {
        return transferOne(source, versionId, target, false, dryRun);
    }

    /** Moves one file or object, and returns the exit code. */
    int moveOne(TransferLocation source, TransferLocation target, boolean dryRun)
            throws IOException, InterruptedException {
        return transferOne(source, "", target, true, dryRun);
    }

    private int transferOne(
            TransferLocation source, String versionId, TransferLocation target, boolean move, boolean dryRun)
            throws IOException, InterruptedException {
        requireOneInBucket(source, target);
        if (!versionId.isEmpty() && !(source instanceof TransferLocation.Remote)) {
            throw new CommandFailure("--version-id needs an object as the source, not " + source);
        }
        TransferLocation to = inFolder(source, target);
        TransferItem item;
        String etag = "";
        try (ProgressBar progress = ProgressBar.start(source.toString());
                GatewayConnection server = connection.open()) {
            item = switch (source) {
                case TransferLocation.Remote object -> new ObjectFinder(server.objects()).find(object, versionId);
                case TransferLocation.Local file -> TransferItem.LocalFile.read(file.path());
                case TransferLocation.Pipe _ -> new TransferItem.StandardInput();
            };
            if (!(item instanceof TransferItem.StandardInput)) {
                progress.expect(item.size());
                progress.totalIsKnown();
            }
            ObjectTransfer transfer = new ObjectTransfer(server, settings(), progress);
            try {
                if (!dryRun) {
                    etag = move ? transfer.move(item, to) : transfer.copy(item, to);
                }
            } catch (IOException | StatusRuntimeException | CommandFailure e) {
                throw ObjectFinder.failure(source + " to " + to, e);
            }
        }
        if (dryRun || !(to instanceof TransferLocation.Pipe)) {
            String size =
                    item instanceof TransferItem.StandardInput ? "" : " (" + new HumanReadableBytes(item.size()) + ")";
            output.show(
                    new Copied(source.toString(), to.toString(), item.size(), etag, dryRun),
                    () -> HumanReadableText.escaped(
                            (dryRun ? "dry run: " : "") + source + (move ? " moved to " : " copied to ") + to + size));
        }
        return 0;
    }

    /** Returns the target with the name of the source if it is a folder. */
    private static TransferLocation inFolder(TransferLocation source, TransferLocation target) throws IOException {
        if (source instanceof TransferLocation.Local local && Files.isDirectory(local.path())) {
            throw ObjectFinder.needsRecursive(source);
        }
        return switch (target) {
            case TransferLocation.Remote folder
            when folder.isFolder() -> new TransferLocation.Remote(folder.bucket(), folder.key() + nameOf(source));
            case TransferLocation.Local folder
            when folder.folder() || Files.isDirectory(folder.path()) ->
                new LocalFolder(folder.path()).resolve(nameOf(source));
            default -> target;
        };
    }

    private static String nameOf(TransferLocation source) {
        return switch (source) {
            case TransferLocation.Remote folder when folder.isFolder() -> throw ObjectFinder.needsRecursive(folder);
            case TransferLocation.Remote object ->
                object.key().substring(object.key().lastIndexOf('/') + 1);
            case TransferLocation.Local file -> String.valueOf(file.path().getFileName());
            case TransferLocation.Pipe _ ->
                throw new CommandFailure("standard input has no name: give the whole key of the object");
        };
    }

    /** Returns the exit code. */
    int transferFolder(
            TransferLocation source, TransferLocation target, BulkTransferOptions options, String verb, FolderWork work)
            throws IOException, InterruptedException {
        requireOneInBucket(source, target);
        for (TransferLocation location : List.of(source, target)) {
            if (location instanceof TransferLocation.Local file && Files.isRegularFile(file.path())) {
                throw new CommandFailure(file + " is a file, not a folder");
            }
        }
        FolderTransfer.Totals totals;
        try (ProgressBar progress = ProgressBar.start(source.toString());
                GatewayConnection server = connection.open();
                FolderTransfer transfer = new FolderTransfer(
                        new ObjectTransfer(server, settings(), progress),
                        options.settings(settings().parallel(), output, progress),
                        progress)) {
            work.submit(
                    transfer, TransferFolder.of(source, server.objects()), TransferFolder.of(target, server.objects()));
            totals = transfer.finish();
        }
        output.show(totals, () -> totals.text(verb));
        return totals.failed() == 0 ? 0 : 1;
    }

    private static void requireOneInBucket(TransferLocation source, TransferLocation target) {
        if (!(source instanceof TransferLocation.Remote || target instanceof TransferLocation.Remote)) {
            boolean upload = !(source instanceof TransferLocation.Local local) || Files.exists(local.path());
            throw new CommandFailure("both " + source + " and " + target + " are on this machine. For a bucket write "
                    + ShellArgumentQuoter.of(TransferLocation.SCHEME + (upload ? target : source)));
        }
    }
}
