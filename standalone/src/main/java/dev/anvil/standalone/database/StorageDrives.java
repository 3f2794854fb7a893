package dev.anvil.standalone.database;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.Disk;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.standalone.setting.DriveSelection;
import dev.anvil.storage.drive.DriveCandidate;
import dev.anvil.storage.drive.DriveLock;
import dev.anvil.storage.engine.StorageFailure;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.SuperblockStore;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;

/** Reads drives with the classes of the storage node. */
final class StorageDrives implements DriveAccess {
    @Override
    public IdentityReader identityOf(Path drive) {
        SuperblockStore superblocks = SuperblockStore.in(drive);
        return () -> {
            try {
                return superblocks
                        .readAgain()
                        .map(found -> new DriveAccess.Identity(
                                found.drive(), found.node(), found.catalogue(), found.epoch()));
            } catch (StorageFailure e) {
                throw new IOException(e.message(), e);
            }
        };
    }

    @Override
    public Disk diskOf(Path folder) throws IOException {
        return Disk.of(folder);
    }

    @Override
    public boolean isInUse(Path drive) throws IOException {
        return DriveLock.isTaken(drive);
    }

    @Override
    public boolean isWrongPath(Path drive) {
        try {
            new DriveCandidate(drive).requireEmpty();
            return false;
        } catch (DriveRefused | NoSuchFileException | NotDirectoryException | AccessDeniedException _) {
            return true;
        } catch (IOException _) {
            // The disk is broken, which has been reported.
            return false;
        }
    }

    @Override
    public void relocate(DataFolder folder, List<Path> drives) throws IOException {
        DriveSelection.relocate(folder, drives);
    }
}
