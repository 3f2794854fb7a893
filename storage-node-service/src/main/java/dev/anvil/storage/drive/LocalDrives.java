package dev.anvil.storage.drive;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.storage.engine.Drive;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** All drives of this node. They may fail and return, and operators add and remove them. */
public final class LocalDrives {
    private final NodeId node;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Map<DriveId, DiskSpeed> speeds = new ConcurrentHashMap<>();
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

    /**
     * Returns the drives whose ids are known, because they belong to the region even if they are not open. A drive that
     * has moved is also remembered for its former folder, which does not count.
     */
    Map<DriveId, LocalDrive> known() {
        Map<DriveId, LocalDrive> known = new LinkedHashMap<>();
        for (LocalDrive drive : all) {
            drive.knownId()
                    .ifPresent(id ->
                            known.merge(id, drive, (first, next) -> next instanceof LocalDrive.Refused ? first : next));
        }
        return known;
    }

    /** Returns the drive if it belongs to this node and is open. */
    public Optional<Drive> find(DriveId id) {
        return Optional.ofNullable(byId.get(id));
    }

    DiskSpeed speedOf(DriveId id) {
        return speeds.getOrDefault(id, DiskSpeed.UNKNOWN);
    }

    void setSpeed(DriveId id, DiskSpeed speed) {
        speeds.put(id, speed);
    }

    List<Path> folders() {
        return all.stream().map(LocalDrive::folder).toList();
    }

    Optional<LocalDrive> in(Path folder) {
        return all.stream().filter(drive -> drive.folder().equals(folder)).findFirst();
    }

    /** Runs the listener now and after each change, one call at a time. */
    synchronized void observe(Runnable listener) {
        listeners.add(listener);
        listener.run();
    }

    /** Replaces the entry of the same folder, or adds one. */
    synchronized void put(LocalDrive found) {
        Map<Path, LocalDrive> changed = new LinkedHashMap<>();
        all.forEach(drive -> changed.put(drive.folder(), drive));
        changed.put(found.folder(), found);
        set(List.copyOf(changed.values()));
    }

    synchronized void remove(Path folder) {
        set(all.stream().filter(drive -> !drive.folder().equals(folder)).toList());
    }

    private void set(List<LocalDrive> drives) {
        byId = byId(drives);
        all = drives;
        speeds.keySet().retainAll(byId.keySet());
        listeners.forEach(Runnable::run);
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
