package dev.anvil.postgres.member;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.failover.Revisions;
import dev.anvil.failover.Roster;
import dev.anvil.failover.raft.RosterJson;
import dev.anvil.model.DurableFile;
import dev.anvil.postgres.drive.ChecksummedLine;
import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.springframework.util.FileSystemUtils;
import tools.jackson.core.JacksonException;

/** The folder {@code postgres/member}, with the id of this node, the last roster that it knew, and its log of Raft. */
public final class MemberFolder {
    private static final int ID_BYTES = 8;

    /** The id and the roster are in one file, so that they change together. */
    public record Saved(String id, Roster roster) {
        /** Returns whether this node has the only catalogue. */
        @JsonIgnore
        public boolean isSingle() {
            return !roster.hasFailover() && roster.isPrimary(id);
        }
    }

    private final Path root;
    private final Path file;
    private final Path revisions;

    public MemberFolder(DataFolder folder) {
        this.root = new PostgresFolder(folder.postgres()).member();
        this.file = root.resolve("roster.json");
        this.revisions = root.resolve("revisions.json");
    }

    static String newId() {
        byte[] id = new byte[ID_BYTES];
        new SecureRandom().nextBytes(id);
        return HexFormat.of().formatHex(id);
    }

    public Optional<Saved> read() throws IOException {
        try {
            // The file has a checksum, because other nodes would adopt a roster with a wrong version or term.
            String json = ChecksummedLine.decode(Files.readAllBytes(file))
                    .orElseThrow(() ->
                            new IOException(file + " is damaged: see \"In a cluster\" in docs/operations/recovery.md"));
            return Optional.of(RosterJson.read(json.getBytes(StandardCharsets.UTF_8), Saved.class));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (JacksonException e) {
            throw new IOException(file + " has a format that this version of Anvil does not know", e);
        }
    }

    /** Never replaces a roster by an older one. */
    synchronized void write(String id, Roster roster) throws IOException {
        if (read().filter(saved -> saved.id().equals(id) && saved.roster().supersedes(roster))
                .isEmpty()) {
            store(new Saved(id, roster));
        }
    }

    private void store(Saved saved) throws IOException {
        DurableFile.syncName(Files.createDirectories(root));
        DurableFile.write(file, encode(saved));
    }

    /** A member whose file is missing or damaged cannot show that it is current, and counts as rolled back. */
    Revisions readRevisions() throws IOException {
        return Files.notExists(revisions)
                ? Revisions.NONE
                : ChecksummedLine.decode(Files.readAllBytes(revisions))
                        .map(json -> RosterJson.read(json.getBytes(StandardCharsets.UTF_8), Revisions.class))
                        .orElse(Revisions.NONE);
    }

    void writeRevisions(Revisions next) throws IOException {
        DurableFile.write(revisions, encode(next));
    }

    private static String encode(Record value) {
        return ChecksummedLine.encode(new String(RosterJson.write(value), StandardCharsets.UTF_8));
    }

    /**
     * Fails if the log of Raft was lost. Ratis would begin a new one, and the member could then vote twice in one
     * election.
     */
    void requireRaftLog(String id) throws IOException {
        Path log = raft().resolve(id);
        Path voter = root.resolve("voter");
        if (Files.notExists(voter) || !Files.readString(voter).equals(id)) {
            DurableFile.syncName(Files.createDirectories(log));
            DurableFile.write(voter, id);
        } else if (Files.notExists(log)) {
            throw new IOException("the log of Raft is missing: " + log);
        }
    }

    /** Begins anew with this id and roster, also if the files are damaged. */
    void reset(Saved saved) throws IOException {
        store(saved);
        FileSystemUtils.deleteRecursively(raft());
    }

    Path raft() {
        return root.resolve("raft");
    }
}
