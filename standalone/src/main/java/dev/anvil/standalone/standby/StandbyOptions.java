package dev.anvil.standalone.standby;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.DriveList;
import dev.anvil.runtime.membership.NodeName;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.storage.drive.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What the standbys must know about their instance.
 *
 * @param drives the folders of this node's drives at the start
 * @param inNetwork whether other nodes may have drives
 */
public record StandbyOptions(
        DataFolder folder,
        List<Path> drives,
        Secrets secrets,
        boolean inNetwork,
        Map<String, String> environment,
        Disks disks) {
    /** Tells which disk a folder is on. */
    public interface Disks {
        Disk of(Path folder) throws IOException;
    }

    public static StandbyOptions of(UpSettings settings, Secrets secrets) {
        return new StandbyOptions(
                settings.folder(),
                settings.drives().folders(),
                secrets,
                settings.network().isPresent() || !settings.cluster().listen().isLoopback(),
                settings.environment(),
                Disk::of);
    }

    /** Returns the folders that may be used now. Operators add, release and remove drives while the node runs. */
    List<Path> currentDrives() {
        return DriveList.read(folder.driveList()).map(DriveList::inService).orElse(drives);
    }

    public String nodeName() {
        return nodeName(environment);
    }

    public static String nodeName(Map<String, String> environment) {
        return NodeName.of(
                environment.getOrDefault("ANVIL_NODE_NAME", environment.getOrDefault("CLUSTER_NODE_NAME", "")));
    }

    @Override
    public String toString() {
        return "StandbyOptions" + drives;
    }
}
