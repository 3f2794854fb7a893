package dev.anvil.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The folders in which a node looks for its drives. Only the superblock in a folder says which drive it is.
 *
 * @param node the id of the node in the superblocks; empty before its first start
 * @param released those of the folders that nothing may keep open, because an operator wants to unmount their disks
 * @param removed former folders, which the unchanged options of a later start must not bring back
 */
public record DriveList(String node, List<Path> folders, Set<Path> released, Set<Path> removed) {
    /** The problem that a node announces for a drive that an operator has released. Other nodes compare it. */
    public static final String BEING_REPLACED = "released: an administrator is replacing it";

    public static final int MAX_DRIVES = 128;

    private static final Pattern RANGE = Pattern.compile("\\{([0-9]{1,6})\\.{2,3}([0-9]{1,6})}");

    public DriveList {
        folders = List.copyOf(folders);
        released = Set.copyOf(released);
        removed = Set.copyOf(removed);
    }

    public static DriveList of(List<Path> folders) {
        return new DriveList("", folders, Set.of(), Set.of());
    }

    /**
     * Returns the paths in a list with commas, in which <code>/mnt/d{1...6}</code> stands for six of them.
     *
     * @throws IllegalArgumentException with advice for the operator
     */
    public static List<Path> expand(String list) {
        List<Path> paths = new ArrayList<>();
        for (String entry : list.split(",", -1)) {
            if (!entry.isBlank()) {
                expand(entry.strip(), paths);
            }
        }
        if (paths.isEmpty()) {
            throw wrongCount();
        }
        return paths;
    }

    private static void expand(String entry, List<Path> paths) {
        Matcher range = RANGE.matcher(entry);
        if (range.find() && Integer.parseInt(range.group(1)) <= Integer.parseInt(range.group(2))) {
            for (int number = Integer.parseInt(range.group(1)); number <= Integer.parseInt(range.group(2)); number++) {
                String digits = String.valueOf(number);
                String zeros = "0".repeat(Math.max(0, range.group(1).length() - digits.length()));
                expand(entry.substring(0, range.start()) + zeros + digits + entry.substring(range.end()), paths);
            }
        } else if (entry.contains("{") || entry.contains("}")) {
            throw new IllegalArgumentException("write a range with the lower number first, as in /mnt/d{1...6}");
        } else if (paths.size() == MAX_DRIVES) {
            throw wrongCount();
        } else {
            paths.add(Path.of(entry));
        }
    }

    private static IllegalArgumentException wrongCount() {
        return new IllegalArgumentException("give 1 to " + MAX_DRIVES + " folders");
    }

    public List<Path> inService() {
        return folders.stream().filter(folder -> !released.contains(folder)).toList();
    }

    /** Returns empty if the file does not exist. */
    public static Optional<DriveList> read(Path file) {
        try {
            return Optional.of(parse(file));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static DriveList parse(Path file) throws IOException {
        String node = "";
        List<Path> folders = new ArrayList<>();
        Set<Path> released = new HashSet<>();
        Set<Path> removed = new HashSet<>();
        for (String line :
                Files.readString(file).lines().filter(text -> !text.isBlank()).toList()) {
            int start = line.indexOf(' ') + 1;
            String value = line.substring(start);
            switch (line.substring(0, start).strip()) {
                case "node" -> node = value;
                case "drive" -> folders.add(file.resolveSibling(value));
                case "released" -> released.add(file.resolveSibling(value));
                case "removed" -> removed.add(file.resolveSibling(value));
                default -> throw new IOException(file + " has a line that is not of the form 'drive PATH': " + line);
            }
        }
        return new DriveList(node, folders, released, removed);
    }

    /** Writes the file if it has changed. Folders beside it get relative paths, so that they can move together. */
    public void write(Path file) throws IOException {
        if (!read(file).equals(Optional.of(this))) {
            Path base = Objects.requireNonNull(file.getParent());
            DurableFile.write(
                    file,
                    (node.isEmpty() ? "" : "node " + node + "\n")
                            + lines("drive", folders, base)
                            + lines("released", released, base)
                            + lines("removed", removed, base));
        }
    }

    private static String lines(String kind, Collection<Path> paths, Path base) {
        return paths.stream()
                .map(path -> kind + " " + (path.startsWith(base) ? base.relativize(path) : path) + "\n")
                .collect(Collectors.joining());
    }
}
