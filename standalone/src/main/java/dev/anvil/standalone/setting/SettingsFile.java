package dev.anvil.standalone.setting;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.runtime.setting.UnknownSetting;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The text of {@code settings.env}. Both the operator and Anvil edit it, so a change touches only the lines of its
 * settings. Reading skips malformed lines, because a running node must not fail while the file is being edited.
 */
public record SettingsFile(Path path, List<String> lines) {
    private static final Pattern ASSIGNMENT = Pattern.compile("\\s*(?:export\\s+)?(?<name>[A-Za-z_]\\w*)\\s*="
            + "(?<value>|\\s*+(?:'[^']*'(?:\\\\''[^']*')*|\"[^\"]*\"|[^'\"].*?))(?<comment>\\s+#.*|\\s*)");

    private static final List<String> NEW_FILE = List.of(
            "# The settings of this node, one NAME=value in each line. Options and variables override them.",
            "# After a change, run `anvil config check`, and restart the node.");

    private record Assignment(int index, String name, String value, String comment) {}

    public SettingsFile {
        lines = List.copyOf(lines);
    }

    public static SettingsFile read(DataFolder folder) {
        Path path = folder.settings();
        try {
            boolean isNew = Files.notExists(path, LinkOption.NOFOLLOW_LINKS) || !Files.isDirectory(folder.root());
            return new SettingsFile(path, isNew ? NEW_FILE : Files.readAllLines(path));
        } catch (IOException e) {
            throw new CommandFailure(path + " cannot be read: " + FailureMessage.of(e), e);
        }
    }

    /** Changes the file atomically, one writer at a time. Without a change, the file may be read-only. */
    public static synchronized void update(DataFolder folder, UnaryOperator<SettingsFile> change) throws IOException {
        SettingsFile present = read(folder);
        if (change.apply(present).equals(present)) {
            return;
        }
        Files.createDirectories(folder.root());
        try (FileChannel lock = FileChannel.open(
                        folder.settingsLock(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS);
                FileLock _ = lock.lock()) {
            DurableFile.write(
                    Files.exists(present.path) ? present.path.toRealPath() : present.path,
                    String.join("\n", change.apply(read(folder)).lines) + "\n");
        }
    }

    /** Of several lines with a name, the last one counts. */
    public Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        assignments().forEach(line -> values.put(line.name(), line.value()));
        return values;
    }

    /** Replaces the line of the setting, also if that has another of its names, or else adds one. */
    public SettingsFile with(String name, String value) {
        List<Assignment> present = assignmentsOf(name);
        if (!present.isEmpty() && present.stream().allMatch(line -> line.value().equals(value))) {
            return this;
        }
        String assignment = new EnvFile(Map.of(name, value)).render().strip();
        List<String> changed = new ArrayList<>(lines);
        present.forEach(line -> changed.set(line.index(), assignment + line.comment()));
        if (present.isEmpty()) {
            changed.add(assignment);
        }
        return new SettingsFile(path, changed);
    }

    public SettingsFile with(Map<String, String> values) {
        SettingsFile changed = this;
        for (Map.Entry<String, String> value : new TreeMap<>(values).entrySet()) {
            changed = changed.with(value.getKey(), value.getValue());
        }
        return changed;
    }

    public SettingsFile without(Collection<String> names) {
        List<String> changed = new ArrayList<>(lines);
        for (Assignment line : assignments().reversed()) {
            if (!Collections.disjoint(KnownSetting.synonyms(line.name()), names)) {
                changed.remove(line.index());
            }
        }
        return new SettingsFile(path, changed);
    }

    /** Returns the file and the line that sets it. */
    public Optional<String> placeOf(String name) {
        return assignmentsOf(name).reversed().stream().findFirst().map(line -> place(line.index()));
    }

    /** The message does not repeat the line, which may contain a secret. */
    void requireWellFormed() {
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index).strip();
            if (!line.isEmpty() && !line.startsWith("#") && assignment(index).isEmpty()) {
                throw new InvalidSettingException(
                        place(index),
                        "not a setting",
                        "write NAME=value and close its quotes, or begin a comment with #");
            }
        }
    }

    /** Returns a message for each line that does not do what it seems to. */
    public List<String> warnings() {
        Map<String, String> values = values();
        List<String> warnings = new ArrayList<>();
        for (Assignment line : assignments()) {
            objectionTo(line.name())
                    .or(() -> Optional.of(line.name() + " has another value in a later line, which counts.")
                            .filter(_ -> !line.value().equals(values.get(line.name()))))
                    .ifPresent(warning -> warnings.add(place(line.index()) + ": " + warning));
        }
        return warnings;
    }

    /** Returns why this name does not belong in the file. */
    public static Optional<String> objectionTo(String name) {
        KnownSetting setting = KnownSetting.named(name).orElse(null);
        if (setting == null) {
            return Optional.of(new UnknownSetting(name).message());
        }
        if (!setting.appliesToUp()) {
            return Optional.of(name + " applies only to a service that runs alone, not to `anvil up`.");
        }
        if (setting.isOnlyAVariable()) {
            return Optional.of(name + " works only as a variable of the environment.");
        }
        return switch (setting) {
            case ANVIL_CLUSTER_SECRET,
                    ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED,
                    ANVIL_SECRET_ENCRYPTION_KEY,
                    ANVIL_SECRET_DECRYPTION_KEYS,
                    JWT_SECRET ->
                Optional.of(name + " belongs in secrets.env. To rotate it, see docs/operations/rotation.md.");
            default -> Optional.empty();
        };
    }

    private String place(int index) {
        return path + ":" + (index + 1);
    }

    private List<Assignment> assignmentsOf(String name) {
        List<String> names = KnownSetting.synonyms(name);
        return assignments().stream()
                .filter(line -> names.contains(line.name()))
                .toList();
    }

    private List<Assignment> assignments() {
        return IntStream.range(0, lines.size())
                .mapToObj(this::assignment)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Assignment> assignment(int index) {
        Matcher line = ASSIGNMENT.matcher(lines.get(index));
        return line.matches()
                ? Optional.of(new Assignment(
                        index,
                        line.group("name"),
                        EnvFile.unquoted(line.group("value").strip()),
                        line.group("comment")))
                : Optional.empty();
    }

    /** Does not contain the lines, which may have secrets. */
    @Override
    public String toString() {
        return path.toString();
    }
}
