package dev.anvil.cli.local;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EphemeralFolders;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that selects the data folder. */
final class DataFolderOption {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data folder of the instance (default: " + DataFolder.DEFAULT + ").")
    private @Nullable Path data;

    DataFolder folder() {
        return new DataFolder(data == null ? EphemeralFolders.onlyOrDefault(System.getenv()) : data);
    }
}
