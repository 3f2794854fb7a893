package dev.anvil.cli.object;

import dev.anvil.model.CommandFailure;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Copies, and then deletes the source. */
@Command(
        name = "mv",
        description = "Move or rename files, objects and folders.",
        footer = {
            "",
            "A source is deleted only after its copy is durable, and only if it has not changed in the meantime. Existing",
            "objects are replaced, existing files are not.",
            "",
            "Examples:",
            "  anvil mv s3://photos/cat.jpg s3://photos/pets/",
            "  anvil mv -r ./scans s3://archive/scans"
        })
public final class MoveCommand extends TransferCommand {
    @Option(
            names = {"-r", "--recursive"},
            description = "Move the content of a folder into the target.")
    private boolean recursive;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (source instanceof TransferLocation.Pipe || target instanceof TransferLocation.Pipe) {
            throw new CommandFailure("mv cannot know whether a pipe has stored the data: use cp");
        }
        return recursive
                ? transferFolder("moved", FolderTransfer::move)
                : transfers.moveOne(source, target, bulkOptions.isDryRun());
    }
}
