package dev.anvil.cli.object;

import dev.anvil.model.CommandFailure;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Uploads, downloads, or copies on the server. */
@Command(
        name = "cp",
        description = "Upload, download or copy files, objects and folders.",
        footer = {
            "",
            "The target of a single file may be a folder. - is standard input or output.",
            "A file appears when it is complete. After an interruption, the same command continues a large file.",
            "",
            "Examples:",
            "  anvil cp cat.jpg s3://photos/2026/",
            "  anvil cp -r s3://photos/2026 ./2026",
            "  pg_dump mydb | anvil cp - s3://backups/mydb.sql",
            "  anvil cp --version-id ID s3://photos/cat.jpg s3://photos/cat.jpg"
        })
public final class CopyCommand extends TransferCommand {
    @Option(
            names = {"-r", "--recursive"},
            description = "Copy the content of a folder into the target.")
    private boolean recursive;

    @Mixin
    private final VersionOption version = new VersionOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!recursive) {
            return transfers.copyOne(source, version.id(), target, bulkOptions.isDryRun());
        }
        if (!version.id().isEmpty()) {
            throw new CommandFailure("--version-id applies to one object: omit -r");
        }
        return transferFolder("copied", FolderTransfer::copy);
    }
}
