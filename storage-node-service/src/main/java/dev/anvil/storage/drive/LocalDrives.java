package dev.anvil.storage.drive;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.storage.engine.Drive;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** All drives of this node. The folders are fixed; the drives in them may fail and return. */
public final class LocalDrives {
    private final NodeId node;
    private volatile List<LocalDrive> all;
    private volatile Map<DriveId, Drive> byId;

    LocalDrives(NodeId node, List<LocalDrive> all) {
        this.node = node;
        this.all = List.copyOf(all);
        this.byId = byId(all);
    }

    public NodeId node() {
        return node;
    }

    public List<LocalDrive> all() {
        return all;
    }

    public List<LocalDrive.Open> open() {
        return open(all);
    }

    /** Returns the drives of this node that are not open and whose ids are known. They still belong to the region. */
    public Map<DriveId, LocalDrive.Refused> unavailable() {
        Map<DriveId, Drive> open = byId;
        Map<DriveId, LocalDrive.Refused> unavailable = new LinkedHashMap<>();
        for (LocalDrive drive : all) {
            if (drive instanceof LocalDrive.Refused refused) {
                refused.id().filter(id -> !open.containsKey(id)).ifPresent(id -> unavailable.putIfAbsent(id, refused));
            }
        }
        return unavailable;
    }

    /** Returns the drive if it belongs to this node and is open. */
    public Optional<Drive> find(DriveId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Replaces the entry of the same folder. */
    synchronized void replace(LocalDrive found) {
        all = all.stream()
                .map(drive -> drive.folder().equals(found.folder()) ? found : drive)
                .toList();
        byId = byId(all);
    }

    private static List<LocalDrive.Open> open(List<LocalDrive> drives) {
        return drives.stream()
                .filter(LocalDrive.Open.class::isInstance)
                .map(LocalDrive.Open.class::cast)
                .toList();
    }

    private static Map<DriveId, Drive> byId(List<LocalDrive> drives) {
        return open(drives).stream().collect(Collectors.toUnmodifiableMap(LocalDrive.Open::id, LocalDrive.Open::drive));
    }
}
