package dev.anvil.cli.object;

import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ProgressBar;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of the commands that change many files or objects. */
final class BulkTransferOptions {
    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description =
                    "Leave out matching files and folders, for example '*.tmp', .git or build/cache. Can be repeated.")
    private List<String> excluded = new ArrayList<>();

    @Option(
            names = {"-n", "--dry-run"},
            description = "Change nothing, and list what would change.")
    private boolean dryRun;

    @Option(
            names = {"-v", "--verbose"},
            description = "List each change.")
    private boolean verbose;

    boolean isDryRun() {
        return dryRun;
    }

    FolderTransfer.Settings settings(int parallel, CommandOutputMixin output, ProgressBar progress) {
        return new FolderTransfer.Settings(
                parallel,
                dryRun,
                new ExclusionPatterns(excluded),
                change -> {
                    if (dryRun || verbose) {
                        progress.above(() -> output.line(change));
                    }
                },
                failure -> progress.above(() -> output.failure(failure)));
    }
}
