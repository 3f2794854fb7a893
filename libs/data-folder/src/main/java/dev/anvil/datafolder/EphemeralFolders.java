package dev.anvil.datafolder;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The data folders of this user's ephemeral instances. They are in one private folder among the temporary files. */
public final class EphemeralFolders {
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");

    private final int user;
    private final Path parent;

    public EphemeralFolders(Map<String, String> environment) throws IOException {
        String temporary = environment.getOrDefault("TMPDIR", "");
        user = DataFolderOwner.currentUser();
        parent = Path.of(temporary.isEmpty() ? "/tmp" : temporary, "anvil-ephemeral-" + user);
    }

    /**
     * Returns the folder for a command without {@code --data}: that of the only ephemeral instance, or else the default
     * one. A store in the default folder wins even while it is stopped, and {@code ANVIL_DATA} even while its disk is
     * not mounted, so that their uploads are never diverted.
     */
    public static Path onlyOrDefault(Map<String, String> environment) {
        Path usual = DataFolder.defaultPath(environment);
        return environment.containsKey(DataFolder.VARIABLE) ? usual : onlyOr(usual, environment);
    }

    static Path onlyOr(Path usual, Map<String, String> environment) {
        if (!Files.notExists(new DataFolder(usual).lock())) {
            return usual;
        }
        try {
            List<DataFolder> all = new EphemeralFolders(environment).list();
            return all.size() == 1 ? all.getFirst().root() : usual;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public DataFolder create() throws IOException {
        Files.createDirectories(parent, PosixFilePermissions.asFileAttribute(PRIVATE));
        if (!isPrivate()) {
            throw new CommandFailure(
                    parent + " is not a private folder of this user: delete it, or set TMPDIR to another folder");
        }
        DataFolder folder = new DataFolder(Files.createTempDirectory(parent, ""));
        Files.createFile(folder.ephemeralMark());
        return folder;
    }

    /** Returns only folders that {@link #create} has created. */
    public List<DataFolder> list() throws IOException {
        if (!isPrivate()) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(entry -> Files.isDirectory(entry, NOFOLLOW_LINKS))
                    .map(DataFolder::new)
                    .filter(folder -> Files.exists(folder.ephemeralMark()))
                    .toList();
        }
    }

    /** Another user may have taken the name, to read the secrets or to receive the uploads. */
    private boolean isPrivate() throws IOException {
        return Files.isDirectory(parent, NOFOLLOW_LINKS)
                && DataFolderOwner.ownerOf(parent) == user
                && Files.getPosixFilePermissions(parent, NOFOLLOW_LINKS).equals(PRIVATE);
    }
}
