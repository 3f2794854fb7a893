package dev.anvil.postgres.drive;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the record of the primary with those on the drives, before the server starts. The copies must not be
 * overwritten with an older catalogue, unless the operator has restored it.
 */
final class StartCheck {
    private StartCheck() {}

    /** Returns if the primary may start. After a restore, it first begins a new generation of records. */
    static void run(DataFolder folder, PrimaryRecords records, StandbyDrives drives)
            throws IOException, InterruptedException {
        Optional<RecoveryRecord> onDrives = drives.newestRecord();
        Optional<RestoreMarker> marker = RestoreMarker.read(folder);
        Optional<RecoveryRecord> own = records.newest();
        long ownGeneration = own.map(RecoveryRecord::generation).orElse(0L);
        boolean outdated = false;
        if (onDrives.isPresent()) {
            RecoveryRecord found = onDrives.get();
            outdated = own.isEmpty() || !own.get().node().equals(found.node()) || found.isNewerThan(own.get());
            // An interrupted start may have begun a generation that no drive has seen, and that only looks newer.
            boolean unknown = outdated || (marker.isPresent() && found.generation() != ownGeneration);
            if (unknown && marker.filter(decision -> decision.names(found)).isEmpty()) {
                if (!found.describesCopies()) {
                    throw olderThanMembers(folder);
                }
                if (drives.haveCopies() || !found.quorum().standbys().isEmpty()) {
                    throw olderThanCopies(folder);
                }
            }
        }
        Optional<RecoveryRecord> known = onDrives.or(() -> own);
        if (known.isPresent() && (outdated || marker.isPresent())) {
            RecoveryRecord last = known.get();
            Witnesses witnesses = Witnesses.NONE;
            if (marker.filter(RestoreMarker::needsWitnesses).isPresent()) {
                witnesses = outdated ? last.witnesses() : records.witnesses();
            }
            requireWitnesses(folder, witnesses, drives.ids());
            // The new record keeps the witnesses, so that a repeated start needs them too.
            records.beginGeneration(last.node(), Math.max(last.generation(), ownGeneration), witnesses, last.files());
            drives.inspect(records.newest(), false, StandbyDrives.FIRST_INSPECTION_TIMEOUT);
            requireWitnesses(folder, witnesses, drives.having(records.newest().orElseThrow()));
        }
        DurableFile.delete(RestoreMarker.file(folder));
    }

    /**
     * Refuses a new generation unless enough witnesses of the last record are present. A later recovery from the absent
     * drives would otherwise take their old record for the current one.
     */
    private static void requireWitnesses(DataFolder folder, Witnesses witnesses, Set<String> drives) {
        if (!witnesses.acceptSuccessorOn(drives)) {
            throw tooFewDrives(folder, witnesses, "it was restored");
        }
    }

    private static CommandFailure olderThanMembers(DataFolder folder) {
        return new CommandFailure("""
                the catalogue in %1$s is outdated: the drives show that the current one is on other nodes.
                  - `%2$s recover --replace --data %3$s` sets it aside, so that this node uses theirs.
                  - If all members are lost for good, `%2$s recover --discard-copies --data %3$s` keeps it. \
                Everything that was written after it is then lost\
                """.formatted(folder.postgres(), InvokedCommandName.asTyped(), folder));
    }

    static CommandFailure olderThanCopies(DataFolder folder) {
        return new CommandFailure("""
                the catalogue in %1$s is older than its copies on the drives, or belongs to other drives.
                  - `%2$s recover --replace --data %3$s` replaces it by the newest copy.
                  - If you have put it there on purpose, `%2$s recover --discard-copies --data %3$s` keeps it. \
                Everything that was written after it is then lost\
                """.formatted(folder.postgres(), InvokedCommandName.asTyped(), folder));
    }

    static CommandFailure tooFewDrives(DataFolder folder, Witnesses witnesses, String event) {
        return new CommandFailure("""
                the catalogue accepts no changes, because %s and fewer than %d of %d drives \
                can record that. Mount the disks. If they are lost for good, stop Anvil and run \
                `%s recover --discard-copies --data %s`\
                """.formatted(
                        event, witnesses.required(), witnesses.drives().size(), InvokedCommandName.asTyped(), folder));
    }
}
