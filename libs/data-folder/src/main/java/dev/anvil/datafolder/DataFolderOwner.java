package dev.anvil.datafolder;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ensures that only the user of an instance changes its data folder. That user controls the links and process ids in
 * the folder, and could make a command of root overwrite any file or stop any process.
 */
public final class DataFolderOwner {
    private static final int ROOT = 0;

    private DataFolderOwner() {}

    /** Every command that changes the folder, or signals one of its processes, calls this first. */
    public static void require(DataFolder folder) throws IOException {
        Optional<Path> foreign = foreignFile(folder, currentUser());
        if (foreign.isPresent()) {
            String owner = Files.getOwner(foreign.get(), NOFOLLOW_LINKS).getName();
            throw new CommandFailure(foreign.get() + " belongs to the user " + owner
                    + ", and only the owner of a data folder may change it: repeat the command with `sudo -u "
                    + (owner.matches("[0-9]+") ? "'#" + owner + "'" : owner) + "` in front of it");
        }
    }

    static Optional<Path> foreignFile(DataFolder folder, int user) throws IOException {
        List<Path> files = new ArrayList<>(List.of(folder.lock()));
        // The volume of a container often belongs to a user of the host, who has made it writable.
        if (Files.exists(folder.root()) && (user == ROOT || !Files.isWritable(folder.root()))) {
            files.addFirst(folder.root().toRealPath());
        }
        if (user == ROOT) {
            addLinksOnTheWay(folder.root(), files);
        }
        if (Files.isDirectory(folder.root()) && Files.isReadable(folder.root())) {
            try (Stream<Path> entries = Files.list(folder.root())) {
                entries.filter(entry -> user == ROOT || Files.isSymbolicLink(entry))
                        .forEach(files::add);
            }
        }
        for (Path file : files) {
            if (isForeign(file, user)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    private static void addLinksOnTheWay(Path target, List<Path> files) throws IOException {
        for (Path path = target; path.getParent() != null; path = path.getParent()) {
            if (Files.isSymbolicLink(path)) {
                Path link = path.getParent().toRealPath().resolve(path.getFileName());
                if (!files.contains(link)) {
                    files.add(link);
                    addLinksOnTheWay(link.resolveSibling(Files.readSymbolicLink(link)), files);
                }
            }
        }
    }

    /** Root can act as every user anyway, so its files are no danger. */
    private static boolean isForeign(Path file, int user) throws IOException {
        try {
            int owner = ownerOf(file);
            return owner != user && owner != ROOT;
        } catch (IOException e) {
            if (Files.exists(file, NOFOLLOW_LINKS)) {
                throw e;
            }
            return false;
        }
    }

    /** The user of a container may have no name, so the id is read from the process where that is possible. */
    static int currentUser() throws IOException {
        Path process = Path.of("/proc/self");
        return ownerOf((Files.exists(process) ? process : Path.of(System.getProperty("user.home"))).toRealPath());
    }

    static int ownerOf(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS);
    }
}
