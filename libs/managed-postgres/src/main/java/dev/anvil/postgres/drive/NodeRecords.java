package dev.anvil.postgres.drive;

import dev.anvil.model.Disk;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.drive.DriveInspector.Findings;
import dev.anvil.postgres.server.MemberPostgres;
import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the {@link RecoveryRecord} on the drives of a node whose catalogue is on other nodes too. It brings back the
 * identity and the settings, and it supersedes the records of the time when this node had the only catalogue.
 */
public final class NodeRecords {
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private final DatabaseOptions options;
    private final DatabaseSecrets secrets;
    private final Duration timeout;

    // The following fields are guarded by this.
    private final Map<Path, DriveInspector> inspectors = new HashMap<>();

    /** The drives that should have the record, also if they have failed since. */
    private final Set<DriveInspector> ownDrives = new HashSet<>();

    /** @param timeout for each access to the drives */
    public NodeRecords(DatabaseOptions options, DatabaseSecrets secrets, Duration timeout) {
        this.options = options;
        this.secrets = secrets;
        this.timeout = timeout;
    }

    /** Gives the present files to all drives that work. Fails if there should be a record, but no drive has it. */
    public void update() throws IOException, InterruptedException {
        update(false);
    }

    /** Also deletes the former standbys on the drives. The members must have everything that these had. */
    public void updateAndDeleteCopies() throws IOException, InterruptedException {
        update(true);
    }

    private synchronized void update(boolean deleteCopies) throws IOException, InterruptedException {
        List<Path> folders = options.currentDrives();
        inspectors.keySet().retainAll(folders);
        List<DriveInspector> drives = folders.stream()
                .map(folder -> inspectors.computeIfAbsent(
                        folder, _ -> new DriveInspector(folder, options.driveAccess(), MemberPostgres::killAny)))
                .toList();
        ownDrives.retainAll(drives);
        boolean answered = !inspect(drives, Optional.empty(), false).isEmpty();
        List<Findings> findings = findOwnDrives(drives);
        if (!findings.isEmpty()) {
            new PrimaryRecords(new PostgresFolder(options.folder().postgres())).forget();
            Optional<RecoveryRecord> wanted = Optional.of(wantedRecord(findings));
            if (inspect(ownDrives, wanted, deleteCopies).stream()
                    .anyMatch(drive -> drive.record().equals(wanted))) {
                return;
            }
        }
        if (!ownDrives.isEmpty() || (!answered && options.expectsDrives())) {
            throw new IOException("no drive of " + options.nodeName() + " has stored its secrets and settings, so a"
                    + " recovery needs the earlier key: repair or remove the drives " + folders);
        }
    }

    private List<Findings> inspect(
            Collection<DriveInspector> drives, Optional<RecoveryRecord> wanted, boolean deleteCopies)
            throws InterruptedException {
        drives.forEach(drive -> drive.begin(wanted, false, deleteCopies));
        for (DriveInspector drive : drives) {
            drive.await(timeout);
        }
        return drives.stream().flatMap(drive -> drive.findings().stream()).toList();
    }

    /** Returns the drives of this node that have a record, or that would outlive the data folder. */
    private List<Findings> findOwnDrives(List<DriveInspector> drives) throws IOException {
        Disk own = options.driveAccess().diskOf(options.folder().root());
        // Like the storage node, this node is that of its first drive.
        Optional<String> self = drives.stream()
                .flatMap(drive -> drive.findings().stream())
                .map(Findings::node)
                .findFirst();
        List<Findings> findings = new ArrayList<>();
        for (DriveInspector drive : drives) {
            drive.findings()
                    .filter(found -> self.equals(Optional.of(found.node())))
                    .filter(found -> found.record().isPresent() || !found.disk().overlaps(own))
                    .ifPresent(found -> {
                        ownDrives.add(drive);
                        findings.add(found);
                    });
        }
        return findings;
    }

    private RecoveryRecord wantedRecord(List<Findings> findings) throws IOException {
        String key = secrets.encryptionKey();
        Optional<RecoveryRecord> last =
                findings.stream().flatMap(drive -> drive.record().stream()).max(RecoveryRecord.OLDEST_FIRST);
        Optional<InstanceFiles> earlier = last.flatMap(record -> InstanceFiles.decrypt(record.files(), key));
        InstanceFiles present =
                InstanceFiles.read(options.folder(), secrets).over(InstanceFiles.readMembers(options.folder()));
        InstanceFiles files = earlier.map(present::over).orElse(present);
        long generation = Math.max(last.map(RecoveryRecord::generation).orElse(0L) + 1, System.currentTimeMillis());
        return last.filter(record -> !record.describesCopies() && earlier.equals(Optional.of(files)))
                .orElseGet(() ->
                        RecoveryRecord.withoutCatalogue(findings.getFirst().node(), generation, files.encrypt(key)));
    }
}
