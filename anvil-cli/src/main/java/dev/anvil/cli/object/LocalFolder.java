package dev.anvil.cli.object;

import dev.anvil.cli.output.ErrorMessageFormatter;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A folder on this machine. Links to folders inside it are not followed, neither for reading nor for writing. */
record LocalFolder(Path root) implements TransferFolder {
    /** @param name ends with a slash for a folder, so that the order of a depth-first search is that of the keys */
    private record Child(String name, Path path) {}

    /** Creates a folder with its parents, unless it exists. */
    static void create(Path folder) throws IOException {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new IOException("cannot create the folder " + folder + " (" + ErrorMessageFormatter.of(e) + ")", e);
        }
    }

    @Override
    public Cursor list(Predicate<String> excluded) throws IOException {
        Deque<Child> open = new ArrayDeque<>();
        if (!Files.notExists(root)) {
            push(open, new Child("", root), excluded);
        }
        return () -> next(open, excluded);
    }

    private static @Nullable Entry next(Deque<Child> open, Predicate<String> excluded) {
        for (Child child = open.poll(); child != null; child = open.poll()) {
            try {
                if (!hasDecodableName(child.path())) {
                    throw new IOException("its name is not valid in the encoding of this locale");
                }
                if (!child.name().endsWith("/")) {
                    return new Entry(child.name(), TransferItem.LocalFile.read(child.path()));
                }
                push(open, child, excluded);
            } catch (IOException e) {
                return new Entry(child.name(), new TransferItem.Unusable(child.path(), ErrorMessageFormatter.of(e)));
            }
        }
        return null;
    }

    private static void push(Deque<Child> open, Child folder, Predicate<String> excluded) throws IOException {
        List<Child> children = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder.path())) {
            for (Path path : paths) {
                String name = folder.name() + path.getFileName();
                if (!excluded.test(name) && !FileDownload.isPartial(String.valueOf(path.getFileName()))) {
                    children.add(
                            new Child(Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) ? name + "/" : name, path));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        children.sort(Comparator.comparing(Child::name, ORDER));
        children.reversed().forEach(open::push);
    }

    /** Java replaces bytes that it cannot decode, so two such files could get the same key. */
    private static boolean hasDecodableName(Path path) {
        try {
            return path.resolveSibling(path.getFileName().toString()).equals(path);
        } catch (InvalidPathException _) {
            return false;
        }
    }

    /** Other clients choose the keys. Each accepted name has a path of its own, inside the folder. */
    @Override
    public TransferLocation resolve(String name) throws IOException {
        boolean folder = name.isEmpty() || name.endsWith("/");
        Path path = root;
        if (!name.isEmpty()) {
            for (String part :
                    name.substring(0, name.length() - (folder ? 1 : 0)).split("/", -1)) {
                if (!path.equals(root) && Files.isSymbolicLink(path)) {
                    throw new IOException(path + " is a symbolic link, which could lead out of " + root);
                }
                path = child(path, part);
            }
        }
        return new TransferLocation.Local(path, folder);
    }

    private Path child(Path folder, String name) throws IOException {
        if (name.isEmpty() || name.equals(".") || name.equals("..")) {
            throw new IOException("a key with the part '" + name + "' has no path inside " + root);
        }
        if (FileDownload.isPartial(name)) {
            // Its content would become that of another object.
            throw new IOException("the name '" + name + "' is reserved for incomplete downloads; --exclude skips it");
        }
        try {
            return folder.resolve(name);
        } catch (InvalidPathException e) {
            throw new IOException("'" + name + "' is not a valid name of a file: " + e.getReason(), e);
        }
    }

    /** @param name ends with a slash */
    boolean hasFolder(String name) {
        try {
            return resolve(name) instanceof TransferLocation.Local local && Files.isDirectory(local.path());
        } catch (IOException _) {
            // No folder can have this name.
            return false;
        }
    }

    @Override
    public void pruneAbove(String name) throws IOException {
        for (int end = name.lastIndexOf('/'); end > 0; end = name.lastIndexOf('/', end - 1)) {
            try {
                Files.delete(root.resolve(name.substring(0, end)));
            } catch (DirectoryNotEmptyException | NoSuchFileException _) {
                return;
            }
        }
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
