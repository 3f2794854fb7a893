package dev.anvil.postgres.drive;

import dev.anvil.model.DurableFile;
import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * The {@link RecoveryRecord} in force and its proposed successor, in the folder of the primary. A proposal is stored
 * here before a drive gets it and is never withdrawn, so each number has one content.
 */
final class PrimaryRecords {
    private final Path inForceFile;
    private final Path proposedFile;
    private Optional<RecoveryRecord> inForce;
    private Optional<RecoveryRecord> proposed;

    PrimaryRecords(PostgresFolder primary) throws IOException {
        inForceFile = primary.root().resolve(RecoveryRecord.FILE);
        proposedFile = primary.root().resolve(RecoveryRecord.FILE + ".proposed");
        inForce = RecoveryRecord.read(inForceFile);
        proposed = inForce.isPresent() ? RecoveryRecord.read(proposedFile) : Optional.empty();
    }

    /** Returns the record that the drives should have. It is empty while all of them are on the primary's disk. */
    Optional<RecoveryRecord> newest() {
        return proposed.or(() -> inForce);
    }

    Quorum recorded() {
        return inForce.map(RecoveryRecord::quorum).orElse(Quorum.NONE);
    }

    Optional<Quorum> proposed() {
        return proposed.map(RecoveryRecord::quorum);
    }

    Witnesses witnesses() {
        return inForce.map(RecoveryRecord::witnesses).orElse(Witnesses.NONE);
    }

    /** @param after the highest generation that is known; the clock covers those of drives that are away */
    void beginGeneration(String node, long after, Witnesses witnesses, String files) throws IOException {
        RecoveryRecord first =
                RecoveryRecord.first(node, Math.max(after + 1, System.currentTimeMillis()), witnesses, files);
        forget();
        first.write(inForceFile);
        inForce = Optional.of(first);
    }

    void propose(Quorum quorum, Witnesses witnesses, String files) throws IOException {
        if (proposed.isPresent()) {
            throw new IllegalStateException("record " + proposed.get().number() + " is not in force yet");
        }
        RecoveryRecord successor = inForce.orElseThrow().successor(quorum, witnesses, files);
        successor.write(proposedFile);
        proposed = Optional.of(successor);
    }

    /** Puts the proposal in force if enough of its predecessor's witnesses are among the drives that have it. */
    void noteWrittenTo(Set<String> drives) throws IOException {
        if (proposed.isPresent() && witnesses().acceptSuccessorOn(drives)) {
            DurableFile.move(proposedFile, inForceFile);
            inForce = proposed;
            proposed = Optional.empty();
        }
    }

    /** Without a record, the primary does not start beside drives that have standbys. */
    void forget() throws IOException {
        DurableFile.delete(inForceFile);
        DurableFile.delete(proposedFile);
        inForce = Optional.empty();
        proposed = Optional.empty();
    }
}
