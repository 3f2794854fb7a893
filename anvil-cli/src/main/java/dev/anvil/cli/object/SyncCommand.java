package dev.anvil.cli.object;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies the differences between two folders. */
@Command(
        name = "sync",
        description = "Copy the new and changed files or objects of a folder to another.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  anvil sync ./site s3://my-site --delete --exclude .git",
            "  anvil sync s3://photos /mnt/backup/photos"
        })
public final class SyncCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            converter = TransferLocation.Converter.class,
            description = "A folder, or s3://BUCKET[/FOLDER].")
    private TransferLocation source = new TransferLocation.Pipe();

    @Parameters(
            index = "1",
            paramLabel = "TARGET",
            converter = TransferLocation.Converter.class,
            description = "The folder that becomes like the source.")
    private TransferLocation target = new TransferLocation.Pipe();

    @Mixin
    private final BulkTransferOptions folders = new BulkTransferOptions();

    @Mixin
    private final TransferMixin transfers = new TransferMixin();

    @Option(
            names = "--delete",
            description = "If everything was copied, delete what exists only in the target and is not excluded.")
    private boolean delete;

    @Option(names = "--checksum", description = "Compare the content of all files, whatever their times are.")
    private boolean checksum;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ContentComparison comparison = new ContentComparison(!checksum, transfers.partBytes());
        return transfers.folder(
                source, target, folders, "copied", (transfer, from, to) -> transfer.sync(from, to, comparison, delete));
    }
}
