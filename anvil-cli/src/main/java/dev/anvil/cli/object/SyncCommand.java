package dev.anvil.cli.object;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Copies the differences between two folders. */
@Command(
        name = "sync",
        description = "Copy the new and changed files or objects of a folder to another.",
        footer = {
            "",
            "Files of the same size are compared by their content, unless they still have the time of their download.",
            "",
            "Examples:",
            "  anvil sync ./site s3://my-site --delete --exclude .git",
            "  anvil sync s3://photos /mnt/backup/photos"
        })
public final class SyncCommand extends TransferCommand {
    @Option(
            names = "--delete",
            description = "If everything was copied, delete what exists only in the target and is not excluded.")
    private boolean delete;

    @Option(names = "--checksum", description = "Compare the content of all files, whatever their times are.")
    private boolean checksum;

    @Option(
            names = "--trust-times",
            description =
                    "Skip files that are older than their objects of the same size. Faster, but misses a rollback.")
    private boolean trustTimes;

    SyncSkipCheck skipCheck() {
        return new SyncSkipCheck(!checksum, trustTimes && !checksum, transfers.partBytes());
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return transferFolder("copied", (transfer, from, to) -> transfer.sync(from, to, skipCheck(), delete));
    }
}
