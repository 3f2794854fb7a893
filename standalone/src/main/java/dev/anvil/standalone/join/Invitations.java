package dev.anvil.standalone.join;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The invitations that are still valid, one file each in the data folder. By default, only users who can write there
 * can invite, because an invitation gives access to the secrets of the cluster, which those users can read anyway.
 */
public final class Invitations {
    private static final String KEY = "KEY";
    private static final String EXPIRES = "EXPIRES";
    private static final String INVITED_BY = "INVITED_BY";
    private static final String CONDITIONAL = "CONDITIONAL";
    private static final int MAX_VALID = 16;

    private final Path folder;

    /** By the id of an invitation. They are not stored, so a restart ends the invitations that have one. */
    private final Map<String, BooleanSupplier> conditions = new ConcurrentHashMap<>();

    public Invitations(DataFolder instance) {
        this.folder = instance.invitations();
    }

    /** @param invitedBy the actor in the audit log */
    record Invitation(InvitationKey key, Instant expires, String invitedBy, boolean conditional) {}

    /** Creates an invitation and returns its code. */
    public byte[] create(Instant now, Duration validity, String invitedBy) throws IOException {
        return store(now, validity, invitedBy, false);
    }

    /** Creates an invitation that is valid only while the condition holds. */
    synchronized byte[] create(Instant now, Duration validity, String invitedBy, BooleanSupplier condition)
            throws IOException {
        createFolder();
        // Otherwise the invitations of a deleted account could use up the limit of open ones.
        for (Path file : valid(now)) {
            if (find(file.getFileName().toString(), now).isEmpty()) {
                Files.deleteIfExists(file);
            }
        }
        byte[] code = store(now, validity, invitedBy, true);
        conditions.keySet().removeIf(id -> Files.notExists(file(id)));
        conditions.put(InvitationKey.of(code).id(), condition);
        return code;
    }

    private byte[] store(Instant now, Duration validity, String invitedBy, boolean conditional) throws IOException {
        createFolder();
        if (valid(now).size() >= MAX_VALID) {
            throw new CommandFailure(
                    "there are " + MAX_VALID + " unused invitations: use one of them, or delete " + folder);
        }
        byte[] code = new byte[JoinToken.CODE_BYTES];
        new SecureRandom().nextBytes(code);
        InvitationKey key = InvitationKey.of(code);
        new EnvFile(Map.of(
                        KEY, HexFormat.of().formatHex(key.key()),
                        EXPIRES, now.plus(validity).toString(),
                        INVITED_BY, invitedBy,
                        CONDITIONAL, String.valueOf(conditional)))
                .write(file(key.id()));
        return code;
    }

    /** A link is refused, because every file in the folder that is not a valid invitation is deleted. */
    private void createFolder() throws IOException {
        if (Files.isSymbolicLink(folder)) {
            throw new CommandFailure(folder + " is a symbolic link: delete it, and invite again");
        }
        Files.createDirectories(folder);
    }

    /** Also deletes expired invitations. */
    private List<Path> valid(Instant now) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> all = files.toList();
            for (Path file : all) {
                if (read(file).filter(found -> found.expires().isAfter(now)).isEmpty()) {
                    Files.deleteIfExists(file);
                }
            }
            return all.stream().filter(Files::exists).toList();
        }
    }

    Optional<Invitation> find(String id, Instant now) {
        return id.matches("[0-9a-f]{32}")
                ? read(file(id))
                        .filter(found -> found.expires().isAfter(now))
                        .filter(found -> !found.conditional()
                                || conditions.getOrDefault(id, () -> false).getAsBoolean())
                : Optional.empty();
    }

    private static Optional<Invitation> read(Path file) {
        try {
            EnvFile content = EnvFile.read(file);
            return Optional.of(new Invitation(
                    new InvitationKey(
                            file.getFileName().toString(),
                            HexFormat.of().parseHex(content.get(KEY).orElseThrow())),
                    Instant.parse(content.get(EXPIRES).orElseThrow()),
                    content.get(INVITED_BY).orElseThrow(),
                    content.get(CONDITIONAL).equals(Optional.of("true"))));
        } catch (IOException | DateTimeException | IllegalArgumentException | NoSuchElementException _) {
            // It was used in the meantime, or is not an invitation.
            return Optional.empty();
        }
    }

    /** Ends the invitation. Returns false if another caller has used it already. */
    boolean use(String id) throws IOException {
        return Files.deleteIfExists(file(id));
    }

    /** An invitation from before a rotation would give away the new secret. */
    public void revokeAll() throws IOException {
        if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            List<Path> _ = valid(Instant.MAX);
        }
    }

    private Path file(String id) {
        return folder.resolve(id);
    }
}
