package dev.anvil.storage.drive;

import dev.anvil.model.Disk;
import dev.anvil.model.DriveId;
import dev.anvil.storage.engine.Drive;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/** A folder that is configured as a drive: loading, open, or refused with a reason. */
public sealed interface LocalDrive {
    Path folder();

    /** Returns the id of the drive that is in the folder, or was there last. */
    default Optional<DriveId> knownId() {
        return switch (this) {
            case Open open -> Optional.of(open.id());
            case Loading loading -> Optional.of(loading.id());
            case Refused refused -> refused.id();
        };
    }

    /** Returns whether the drive has to be opened again. One that only hangs does not. */
    default boolean isBroken() {
        return this instanceof Refused
                || (this instanceof Open open && open.drive().failure().isPresent());
    }

    /** Returns whether the drive is broken or hangs. */
    default boolean hasFailed() {
        return switch (this) {
            case Open open -> open.drive().status().failure().isPresent();
            case Loading loading -> loading.load().isStalled();
            case Refused _ -> true;
        };
    }

    /** A drive of this node that serves no requests yet. */
    record Loading(Path folder, DriveId id, Optional<UUID> catalogue, DriveLoad load) implements LocalDrive {}

    /**
     * An open drive, which may have failed since.
     *
     * @param disk the disk of the folder, if it is known
     * @param device the name of its file system on this machine, such as /dev/sdc1
     * @param replaced the missing drive whose place this one takes, if it has just been created
     */
    record Open(Path folder, Drive drive, Optional<Disk> disk, String device, Optional<DriveId> replaced)
            implements LocalDrive {
        public DriveId id() {
            return drive.superblock().drive();
        }
    }

    /**
     * A folder that could not be opened as a drive. The id is that of the drive that was in this folder before, if
     * known.
     */
    record Refused(Path folder, Optional<DriveId> id, String problem) implements LocalDrive {}
}
