package dev.anvil.postgres;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.DriveList;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of an instance that concern its databases.
 *
 * @param runsMetadata whether the node has the role metadata, without which it runs no PostgreSQL
 * @param configured the URLs in the variables
 * @param seeds nodes that know the catalogue, for the first start; the first of them may create it
 * @param drives the folders of this node's drives at the start; empty without the role storage
 * @param inNetwork whether other nodes may have drives
 * @param environment defines the cache folder for the programs of PostgreSQL
 */
public record DatabaseOptions(
        DataFolder folder,
        String nodeName,
        boolean runsMetadata,
        Optional<DatabaseUrls> configured,
        List<String> seeds,
        List<Path> drives,
        boolean inNetwork,
        Map<String, String> environment,
        DriveAccess driveAccess,
        NodeSettings settings) {

    /** Returns the folders that may be used now. Operators add, release and remove drives while the node runs. */
    public List<Path> currentDrives() {
        return DriveList.read(folder.driveList()).map(DriveList::inService).orElse(drives);
    }

    /** Returns whether it is a failure if no drive can be read. */
    public boolean expectsDrives() {
        return !drives.isEmpty() && !currentDrives().isEmpty();
    }

    /** Does not contain the environment, which has secrets. */
    @Override
    public String toString() {
        return "DatabaseOptions[" + folder + "]";
    }
}
