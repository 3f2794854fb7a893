package dev.anvil.postgres.drive;

import dev.anvil.model.DurableFile;
import dev.anvil.postgres.server.PostgresBinaries;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a recovery must know. Every drive has it in the file {@code recovery}, and so has the primary.
 *
 * @param node the id of the node in the superblocks of its drives
 * @param generation increases when the data of the primary is replaced; older standbys cannot follow it
 * @param number increases with each record of a generation
 * @param postgres the major version, or empty if the catalogue is on other nodes
 * @param files the encrypted {@link InstanceFiles}
 */
record RecoveryRecord(
        String node, long generation, long number, String postgres, Quorum quorum, Witnesses witnesses, String files) {
    static final String FILE = "recovery";
    static final Comparator<RecoveryRecord> OLDEST_FIRST =
            Comparator.comparingLong(RecoveryRecord::generation).thenComparingLong(RecoveryRecord::number);

    private static final int MAX_BYTES = 16 << 20;

    static RecoveryRecord first(String node, long generation, Witnesses witnesses, String files) {
        return new RecoveryRecord(node, generation, 1, PostgresBinaries.MAJOR, Quorum.NONE, witnesses, files);
    }

    /** Returns the record of a node that gets the catalogue from other nodes. */
    static RecoveryRecord withoutCatalogue(String node, long generation, String files) {
        return new RecoveryRecord(node, generation, 1, "", Quorum.NONE, Witnesses.NONE, files);
    }

    boolean describesCopies() {
        return !postgres.isEmpty();
    }

    RecoveryRecord successor(Quorum newQuorum, Witnesses newWitnesses, String newFiles) {
        return new RecoveryRecord(node, generation, number + 1, postgres, newQuorum, newWitnesses, newFiles);
    }

    boolean isNewerThan(RecoveryRecord other) {
        return OLDEST_FIRST.compare(this, other) > 0;
    }

    /** Returns empty if the file is missing or damaged. */
    static Optional<RecoveryRecord> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return ChecksummedLine.decode(in.readNBytes(MAX_BYTES))
                    .map(json -> JsonMapper.shared().readValue(json, RecoveryRecord.class));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (JacksonException e) {
            throw new IOException(file + " has a format that this version of Anvil does not know", e);
        }
    }

    void write(Path file) throws IOException {
        DurableFile.write(file, ChecksummedLine.encode(JsonMapper.shared().writeValueAsString(this)));
    }
}
