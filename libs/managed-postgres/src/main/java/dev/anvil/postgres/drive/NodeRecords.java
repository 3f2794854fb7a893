// SPDX-License-Identifier: Apache-2.0
package dev.anvil.postgres.drive;

import dev.anvil.datafolder.PostgresProcesses;
import dev.anvil.model.Disk;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.NodeId;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Keeps the {@link RecoveryRecord} on the drives of a node whose catalogue is on other nodes too. It brings back the
 * identity and the settings, and it supersedes the records of the time when this node had the only catalogue.
 */
public final class NodeRecords {
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(NodeRecords.class);

    private record Place(Path folder, String node, Optional<RecoveryRecord> record) {}

    private NodeRecords() {}

    /** @param deleteCopies whether the members have everything that the former standbys on the drives had */
    public static synchronized void update(DatabaseOptions options, DatabaseSecrets secrets, boolean deleteCopies)
            throws IOException {
        List<Place> places = places(options);
        if (places.isEmpty()) {
            return;
        }
        new PrimaryRecords(new PostgresFolder(options.folder().postgres())).forget();
        RecoveryRecord wanted = wantedRecord(options, secrets, places);
        List<String> failures = new ArrayList<>();
        for (Place place : places) {
            try {
                if (!place.record().equals(Optional.of(wanted))) {
                    wanted.write(place.folder().resolve(RecoveryRecord.FILE));
                }
                if (deleteCopies) {
                    deleteCopy(new PostgresFolder(place.folder().resolve(PostgresProcesses.STANDBY_FOLDER)));
                }
            } catch (IOException e) {
                failures.add(place.folder() + ": " + FailureMessage.of(e));
            }
        }
        if (!failures.isEmpty()) {
            LOG.warn("Drives cannot store what a recovery of this node needs: {}", failures);
        }
    }

    private static void deleteCopy(PostgresFolder standby) throws IOException {
        DriveInspector.requireNoLink(standby);
        if (FileSystemUtils.deleteRecursively(standby.root())) {
            LOG.info("Deleted a copy of the catalogue that is no longer used: {}", standby.root());
        }
    }

    /** Returns the drives of this node that have a record, or that would outlive the data folder. */
    private static List<Place> places(DatabaseOptions options) throws IOException {
        Disk own = options.driveAccess().diskOf(options.folder().root());
        List<Place> places = new ArrayList<>();
        Optional<NodeId> self = Optional.empty();
        for (Path drive : options.currentDrives()) {
            try {
                Optional<NodeId> node =
                        options.driveAccess().identityOf(drive).read().map(DriveAccess.Identity::node);
                // Like the storage node, this node is that of its first drive.
                self = self.or(() -> node);
                if (node.isPresent() && node.equals(self)) {
                    String id = node.get().toString();
                    Optional<RecoveryRecord> record = RecoveryRecord.read(drive.resolve(RecoveryRecord.FILE))
                            .filter(found -> found.node().equals(id));
                    if (record.isPresent()
                            || !options.driveAccess().diskOf(drive).overlaps(own)) {
                        places.add(new Place(drive, id, record));
                    }
                }
            } catch (IOException e) {
                // The storage node reports broken drives.
                LOG.debug("A drive cannot be read: {}", drive, e);
            }
        }
        return places;
    }

    private static RecoveryRecord wantedRecord(DatabaseOptions options, DatabaseSecrets secrets, List<Place> places)
            throws IOException {
        String key = secrets.encryptionKey();
        Optional<RecoveryRecord> last =
                places.stream().flatMap(place -> place.record().stream()).max(RecoveryRecord.OLDEST_FIRST);
        Optional<InstanceFiles> earlier = last.flatMap(record -> InstanceFiles.decrypt(record.files(), key));
        InstanceFiles present =
                InstanceFiles.read(options.folder(), secrets).over(InstanceFiles.readMembers(options.folder()));
        InstanceFiles files = earlier.map(present::over).orElse(present);
        long generation = Math.max(last.map(RecoveryRecord::generation).orElse(0L) + 1, System.currentTimeMillis());
        return last.filter(record -> !record.describesCopies() && earlier.equals(Optional.of(files)))
                .orElseGet(() ->
                        RecoveryRecord.withoutCatalogue(places.getFirst().node(), generation, files.encrypt(key)));
    }
}
