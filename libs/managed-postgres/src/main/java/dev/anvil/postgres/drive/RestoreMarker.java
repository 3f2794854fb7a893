package dev.anvil.postgres.drive;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The operator's decision that the catalogue in a data folder replaces the copies on the drives. It names the records
 * that the drives had at that time. Every start writes a new record, so the decision expires when another data folder
 * uses the drives, as it does after a drill.
 */
public final class RestoreMarker {
    private static final String WITHOUT_WITNESSES = "missing drives are given up";

    private static final String AFTER_MEMBERS = "the members have left the catalogue to this node";

    private final List<String> lines;

    private RestoreMarker(List<String> lines) {
        this.lines = lines;
    }

    public static void write(DataFolder folder, DriveAccess drives, Consumer<String> progress) throws IOException {
        DurableFile.write(file(folder), recordsOnDrives(folder, drives, progress));
    }

    /** Also lets the next start continue without the drives that should witness the replacement. */
    public static void writeWithoutWitnesses(DataFolder folder, DriveAccess drives, Consumer<String> progress)
            throws IOException {
        DurableFile.write(file(folder), WITHOUT_WITNESSES + "\n" + recordsOnDrives(folder, drives, progress));
    }

    /** For a running node that gets the only catalogue from the members of its cluster. */
    public static void writeForLastMember(DataFolder folder) throws IOException {
        DurableFile.write(file(folder), WITHOUT_WITNESSES + "\n" + AFTER_MEMBERS + "\n");
    }

    private static String recordsOnDrives(DataFolder folder, DriveAccess drives, Consumer<String> progress) {
        Set<String> records = new TreeSet<>();
        for (Path drive : folder.existingDrives()) {
            try {
                Optional<RecoveryRecord> record = RecoveryRecord.read(drive.resolve(RecoveryRecord.FILE));
                // A running instance continues to write without a new record.
                if (record.isPresent() && !drives.isInUse(drive)) {
                    records.add(lineFor(record.get()) + "\n");
                }
            } catch (IOException e) {
                progress.accept("the record on " + drive + " cannot be read: " + FailureMessage.of(e));
            }
        }
        return String.join("", records);
    }

    static Optional<RestoreMarker> read(DataFolder folder) throws IOException {
        return Files.notExists(file(folder))
                ? Optional.empty()
                : Optional.of(new RestoreMarker(Files.readAllLines(file(folder), StandardCharsets.ISO_8859_1)));
    }

    public static Path file(DataFolder folder) {
        return new PostgresFolder(folder.postgres()).restored();
    }

    boolean names(RecoveryRecord record) {
        // The drives of a member rely on no standby.
        return lines.contains(lineFor(record))
                || (lines.contains(AFTER_MEMBERS) && record.quorum().standbys().isEmpty());
    }

    boolean needsWitnesses() {
        return !lines.contains(WITHOUT_WITNESSES);
    }

    private static String lineFor(RecoveryRecord record) {
        return "node=" + record.node() + " generation=" + record.generation() + " number=" + record.number();
    }
}
