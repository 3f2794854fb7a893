package dev.anvil.standalone.setting;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.DriveList;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.storage.drive.DriveCandidate;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Combines {@code --drives} with the drives that a data folder has. The option adds drives and names new places of
 * existing ones. It never removes one or undoes a removal, because a service repeats its options at every start.
 */
public final class DriveSelection {
    private static final int DEFAULT_COUNT = 6;

    private DriveSelection() {}

    /** Reads {@code --drives}, whose paths are several arguments if the shell has expanded a pattern. */
    public static final class PathArguments implements CommandLine.IParameterConsumer {
        @Override
        @SuppressWarnings("JdkObsolete") // The interface prescribes the type.
        public void consumeParameters(
                Stack<String> arguments, CommandLine.Model.ArgSpec option, CommandLine.Model.CommandSpec command) {
            if (arguments.isEmpty()) {
                throw new CommandLine.ParameterException(
                        command.commandLine(), "--drives needs paths, such as /mnt/d{1...6}");
            }
            StringJoiner paths = new StringJoiner(",");
            Optional.<String>ofNullable(option.getValue()).ifPresent(paths::add);
            do {
                paths.add(arguments.pop());
            } while (!arguments.isEmpty() && arguments.peek().matches("\\.{0,2}/.*"));
            option.setValue(paths.toString());
        }
    }

    /**
     * Checks the folders that are new, and changes nothing.
     *
     * @param adopt whether drives of other nodes are accepted
     */
    static DriveList read(DataFolder folder, Optional<SettingValue> setting, boolean adopt) {
        DriveList known = folder.knownDrives();
        Optional<SettingValue> paths = setting.filter(given -> given.value().contains("/"));
        List<Path> folders = paths.map(given -> merge(known, parse(given.name(), given.value())))
                .orElseGet(() -> counted(folder, known, setting));
        Optional<String> node = adopt
                ? Optional.empty()
                : Optional.of(known.node())
                        .filter(id -> !id.isEmpty())
                        .or(() -> commonNode(known.folders()))
                        .or(() -> commonNode(folders));
        paths.ifPresent(given -> {
            try {
                for (Path path : folders) {
                    if (!known.folders().contains(path)) {
                        DriveCandidate candidate = new DriveCandidate(path);
                        var _ = candidate.check(
                                folders.stream()
                                        .filter(other -> !other.equals(path))
                                        .toList(),
                                folder.root());
                        node.ifPresent(candidate::requireNode);
                    }
                }
            } catch (DriveRefused e) {
                throw new InvalidSettingException(given.name(), "'" + given.value() + "'", e.message());
            }
        });
        // The first drive determines the id of the node, so a foreign disk in a known folder must come last.
        Map<Path, String> foreign = nodesIn(folders);
        foreign.values().removeIf(found -> node.map(found::equals).orElse(true));
        List<Path> ordered = folders.stream()
                .sorted(Comparator.comparing(foreign::containsKey))
                .toList();
        return new DriveList(known.node(), ordered, Set.of(), known.removed());
    }

    /** Returns the absolute paths in a list that may contain ranges. */
    public static List<Path> parse(String setting, String value) {
        Set<Path> paths = new LinkedHashSet<>();
        try {
            for (Path path : DriveList.expand(value)) {
                if (!paths.add(path.toAbsolutePath().normalize())) {
                    throw new IllegalArgumentException(path + " is named twice: give each disk once");
                }
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidSettingException(setting, "'" + value + "'", String.valueOf(e.getMessage()));
        }
        return List.copyOf(paths);
    }

    /** Refuses to recover or restore a store whose known or named drives need another version of Anvil. */
    public static void requireNoOtherFormat(DataFolder folder, List<Path> named) {
        Stream.concat(folder.existingDrives().stream(), named.stream())
                .forEach(drive -> new DriveCandidate(drive).requireNoOtherFormat());
    }

    /** Remembers where the drives of a data folder are that is being rebuilt. */
    public static void relocate(DataFolder folder, List<Path> named) throws IOException {
        if (!named.isEmpty()) {
            DriveList known = folder.knownDrives();
            Files.createDirectories(folder.root());
            folder.remember(new DriveList("", merge(known, named), Set.of(), known.removed()));
        }
    }

    /** A new path takes the place of a known one that is not named, if that has no drive or is the same folder. */
    private static List<Path> merge(DriveList known, List<Path> named) {
        List<Path> folders = new ArrayList<>(known.folders());
        for (Path path : named) {
            if (!folders.contains(path) && !known.removed().contains(path)) {
                List<Path> unnamed =
                        folders.stream().filter(other -> !named.contains(other)).toList();
                unnamed.stream()
                        .filter(other -> isSameFolder(path, other))
                        .findFirst()
                        .or(() -> unnamed.stream()
                                .filter(other ->
                                        new DriveCandidate(other).drive().isEmpty())
                                .findFirst())
                        .ifPresentOrElse(former -> folders.set(folders.indexOf(former), path), () -> folders.add(path));
            }
        }
        return folders;
    }

    private static boolean isSameFolder(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) {
            // One of them is missing or broken.
            return false;
        }
    }

    private static List<Path> counted(DataFolder folder, DriveList known, Optional<SettingValue> setting) {
        List<Path> numbered = folder.drives(DriveList.MAX_DRIVES);
        int existing = Math.max(
                folder.usedDriveCount(),
                known.folders().stream().mapToInt(numbered::indexOf).max().orElse(-1) + 1);
        boolean listed = Files.exists(folder.driveList());
        if (setting.isEmpty()) {
            return listed ? known.folders() : folder.drives(existing == 0 ? DEFAULT_COUNT : existing);
        }
        int count = setting.get().number(1, DriveList.MAX_DRIVES);
        if (!listed) {
            InvalidSettingException.throwIf(
                    count < existing,
                    setting.get().name(),
                    count,
                    folder.drives() + " has " + existing + " drives that contain objects: give " + existing
                            + " or more, or use `anvil admin drives remove`");
            return folder.drives(count);
        }
        if (numbered.containsAll(known.folders())) {
            return merge(known, folder.drives(count));
        }
        InvalidSettingException.throwIf(
                count > known.folders().size() + known.removed().size(),
                setting.get().name(),
                count,
                "this node has drives outside of its data folder: give the paths of the new ones");
        return known.folders();
    }

    /** Returns the node to which most of the drives belong, and among equals the first. */
    private static Optional<String> commonNode(List<Path> folders) {
        Collection<String> nodes = nodesIn(folders).values();
        return nodes.stream().max(Comparator.comparingInt(node -> Collections.frequency(nodes, node)));
    }

    /** Leaves out the folders that cannot be read. The storage node reports the reason. */
    private static Map<Path, String> nodesIn(List<Path> folders) {
        Map<Path, String> nodes = new LinkedHashMap<>();
        var reads = DriveCandidate.readAll(folders, _ -> {});
        // The start reports a disk that hangs later.
        reads.replaceAll((_, read) -> read.orTimeout(DriveCandidate.WAIT_FOR_OTHERS.toSeconds(), TimeUnit.SECONDS));
        reads.forEach((path, read) -> read.exceptionally(_ -> Optional.empty())
                .join()
                .ifPresent(drive -> nodes.put(path, drive.node().toString())));
        return nodes;
    }
}
