package dev.anvil.postgres;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.Disk;
import dev.anvil.model.DriveId;
import dev.anvil.model.DriveList;
import dev.anvil.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Drives whose identity is a line in the file {@code superblock}. */
public record TestDrives(Disks disks) implements DriveAccess {
    public static final TestDrives ON_OWN_DISKS =
            new TestDrives(path -> new Disk(path.toRealPath().toString(), false));

    public interface Disks {
        Disk of(Path folder) throws IOException;
    }

    public static void create(Path drive, NodeId node) throws IOException {
        Files.writeString(file(drive), DriveId.create() + " " + node + " 0");
    }

    public static void setEpoch(Path drive, long epoch) throws IOException {
        Files.writeString(file(drive), Files.readString(file(drive)).replaceFirst(" [0-9]+$", " " + epoch));
    }

    private static Path file(Path drive) {
        return drive.resolve("superblock");
    }

    @Override
    public IdentityReader identityOf(Path drive) {
        return () -> {
            if (Files.notExists(file(drive.toRealPath()))) {
                return Optional.empty();
            }
            String[] fields = Files.readString(file(drive)).split(" ", -1);
            return Optional.of(new DriveAccess.Identity(
                    DriveId.parse(fields[0]), NodeId.parse(fields[1]), Optional.empty(), Long.parseLong(fields[2])));
        };
    }

    @Override
    public Disk diskOf(Path folder) throws IOException {
        return disks.of(folder);
    }

    @Override
    public boolean isInUse(Path drive) {
        return false;
    }

    @Override
    public boolean isWrongPath(Path folder) {
        return !Files.isDirectory(folder);
    }

    @Override
    public void relocate(DataFolder folder, List<Path> drives) throws IOException {
        if (!drives.isEmpty()) {
            folder.remember(DriveList.of(drives));
        }
    }
}
