package dev.anvil.postgres;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.Disk;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Looks at the drives of the storage node, whose format this library does not know. Each call may hang with a disk. */
public interface DriveAccess {
    /**
     * The content of a drive's superblock.
     *
     * @param catalogue the regional catalogue that refers to the shards; empty until the drive is used
     * @param epoch the highest epoch of that catalogue that the drive has seen
     */
    record Identity(DriveId drive, NodeId node, Optional<UUID> catalogue, long epoch) {}

    /** Reads the identity of one drive. Further reads are cheaper than the first. Not thread-safe. */
    interface IdentityReader {
        /** Returns empty if the folder contains no drive. */
        Optional<Identity> read() throws IOException;
    }

    /** Does not touch the disk. */
    IdentityReader identityOf(Path drive);

    Disk diskOf(Path folder) throws IOException;

    /** Returns whether another process uses the drive. A running instance must not ask: it would lose its lock. */
    boolean isInUse(Path drive) throws IOException;

    /** Returns whether a folder without a readable drive is neither the place of a new disk nor of a dead one. */
    boolean isWrongPath(Path folder);

    /** Stores in the data folder that its drives are now in these folders. */
    void relocate(DataFolder folder, List<Path> drives) throws IOException;
}
