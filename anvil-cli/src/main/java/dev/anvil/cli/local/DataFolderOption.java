package dev.anvil.cli.local;

import dev.anvil.cli.instance.DataFolder;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option that selects the data folder. */
final class DataFolderOption {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = DataFolder.DEFAULT,
            description = "The data folder of the instance (default: ${DEFAULT-VALUE}).")
    private Path data = DataFolder.defaultPath(System.getenv());

    DataFolder folder() {
        return new DataFolder(data);
    }
}
