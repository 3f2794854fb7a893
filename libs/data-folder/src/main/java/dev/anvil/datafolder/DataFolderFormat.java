package dev.anvil.datafolder;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.DataFormat;
import dev.anvil.model.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;

/** The {@link DataFormat} of a data folder. It is recorded before the folder gets its lock file. */
public final class DataFolderFormat {
    /** The format of used folders that have no record. */
    private static final int UNRECORDED = 1;

    private DataFolderFormat() {}

    /** Refuses a folder with another format. Commands call this before they write to the folder. */
    public static void require(DataFolder folder) throws IOException {
        DataFormat.refusal("the data folder " + folder, read(folder)).ifPresent(refusal -> {
            throw new CommandFailure(refusal);
        });
    }

    static void record(DataFolder folder) throws IOException {
        require(folder);
        if (Files.notExists(folder.format())) {
            DurableFile.write(folder.format(), DataFormat.CURRENT + "\n");
        }
    }

    private static int read(DataFolder folder) throws IOException {
        // Operators bring secrets, settings, drives and databases into new folders, so those prove no earlier use.
        boolean used = Files.exists(folder.lock()) || Files.exists(folder.drivesUsed());
        if (!used && !Files.exists(folder.format())) {
            return DataFormat.CURRENT;
        }
        try {
            return Integer.parseInt(Files.readString(folder.format(), StandardCharsets.ISO_8859_1)
                    .strip());
        } catch (NoSuchFileException _) {
            return UNRECORDED;
        } catch (NumberFormatException e) {
            throw new CommandFailure(
                    folder.format() + " is damaged: if this version of Anvil has used the folder last,"
                            + " write the number " + DataFormat.CURRENT + " into that file",
                    e);
        }
    }
}
