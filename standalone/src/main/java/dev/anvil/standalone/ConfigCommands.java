package dev.anvil.standalone;

import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.cli.output.Terminal;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderFormat;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.model.CommandFailure;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.runtime.setting.UnknownSetting;
import dev.anvil.standalone.service.ServiceSettingsCheck;
import dev.anvil.standalone.setting.BackupSettings;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SettingSources;
import dev.anvil.standalone.setting.SettingSources.Shown;
import dev.anvil.standalone.setting.SettingsFile;
import dev.anvil.standalone.setting.UpOptions;
import dev.anvil.standalone.setting.UpSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "config",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Show, check and change the settings of the node on this machine.",
        footer = {"", "Every start reads DIR/settings.env. Options and variables override it."},
        subcommands = {
            ConfigCommands.Show.class,
            ConfigCommands.Check.class,
            ConfigCommands.Assign.class,
            ConfigCommands.Unset.class
        })
final class ConfigCommands {
    private static final Path PACKAGE_DATA = Path.of("/var/lib/anvil");
    private static final Path PACKAGE_VARIABLES = Path.of("/etc/anvil/anvil.conf");

    private ConfigCommands() {}

    abstract static class OnNode implements Callable<Integer> {
        @Option(
                names = "--data",
                paramLabel = "DIR",
                defaultValue = DataFolder.DEFAULT,
                description = "The data folder (default: ${DEFAULT-VALUE}).")
        private Path data = DataFolder.defaultPath(System.getenv());

        @Mixin
        final CommandOutputMixin output = new CommandOutputMixin();

        DataFolder folder() {
            return new DataFolder(data);
        }

        /** A mistyped folder must not look like a node without settings. */
        SettingsFile existingFile() {
            if (!Files.isDirectory(data)) {
                throw new CommandFailure(folder() + " does not exist: give the data folder with --data DIR");
            }
            return SettingsFile.read(folder());
        }

        /** The next start probably has the variables of the running node, which may not be those of this shell. */
        SettingSources nextStart(SettingsFile file) throws IOException {
            Map<String, String> variables = new HashMap<>(System.getenv());
            Optional<String> running = environmentOfRunningNode();
            if (running.isPresent()) {
                variables.clear();
                Stream.of(running.get().split("\0"))
                        .map(variable -> variable.split("=", 2))
                        .filter(parts -> parts.length == 2)
                        .forEach(parts -> variables.put(parts[0], parts[1]));
            } else if (folder().root().equals(PACKAGE_DATA) && Files.isReadable(PACKAGE_VARIABLES)) {
                variables.putAll(new SettingsFile(PACKAGE_VARIABLES, Files.readAllLines(PACKAGE_VARIABLES)).values());
            }
            return SettingSources.of(new UpOptions(data, Map.of()), variables, file);
        }

        private Optional<String> environmentOfRunningNode() throws IOException {
            Path file = Path.of("/proc/" + InstanceLock.holder(folder()).orElse(0), "environ");
            try {
                return Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            } catch (NoSuchFileException | AccessDeniedException _) {
                // Only root can read that of a process with a capability, such as the service of a package.
                return Optional.empty();
            }
        }

        List<InvalidSettingException> invalidIn(SettingsFile file, Map<String, String> variables) {
            // Without a configured log, Spring would report each of its steps.
            ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("org.springframework"))
                    .setLevel(ch.qos.logback.classic.Level.WARN);
            try {
                return ServiceSettingsCheck.invalidIn(UpSettings.read(new UpOptions(data, Map.of()), variables, file));
            } catch (InvalidSettingException e) {
                return List.of(e);
            }
        }

        int refuse(List<String> problems) {
            problems.forEach(output::failure);
            output.remark("Nothing was changed.");
            return CommandLine.ExitCode.USAGE;
        }

        int change(Collection<String> names, UnaryOperator<SettingsFile> change) throws IOException {
            DataFolderOwner.require(folder());
            DataFolderFormat.require(folder());
            SettingsFile changed = change.apply(SettingsFile.read(folder()));
            SettingSources next = nextStart(changed);
            // A new value must also be valid when no variable hides it.
            Map<String, String> variables = new HashMap<>(next.variables());
            names.stream()
                    .filter(name -> changed.placeOf(name).isPresent())
                    .forEach(name -> KnownSetting.synonyms(name).forEach(variables::remove));
            List<InvalidSettingException> invalid = invalidIn(changed, variables);
            if (!invalid.isEmpty()) {
                return refuse(invalid.stream()
                        .map(failure -> String.valueOf(failure.getMessage()))
                        .toList());
            }
            String backupTo = KnownSetting.ANVIL_BACKUP_TO.name();
            if (names.contains(backupTo)) {
                BackupSettings.read(SettingSources.ofVariables(changed.values()))
                        .place()
                        .ifPresent(place -> BackupSettings.requireFolder(backupTo, place));
            }
            SettingsFile.update(folder(), change);
            Optional<SettingSources> running = SettingSources.ofRunningNode(folder());
            for (String name : names) {
                running.orElse(next)
                        .overriding(name)
                        .ifPresent(origin -> output.remark(
                                "The " + origin + " overrides " + name + " in the file: start the node without it."));
            }
            output.show(
                    Map.of("file", changed.toString()),
                    () -> "Saved in " + changed + ". "
                            + (running.isPresent() ? "Restart the node to apply it." : "The next start applies it."));
            return 0;
        }
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Print the settings in effect, and where each comes from. Secrets are hidden.")
    static final class Show extends OnNode {
        @Parameters(paramLabel = "NAME", arity = "0..1", description = "Print only this setting, with its meaning.")
        private @Nullable String name;

        @Option(names = "--all", description = "Also print the settings that have their default.")
        private boolean all;

        /** @param pending the changes of the file since the start */
        private record Report(String file, boolean running, List<Shown> settings, List<Shown> pending) {}

        @Override
        public Integer call() throws IOException {
            Optional<KnownSetting> only = Optional.ofNullable(name)
                    .map(typed -> KnownSetting.named(typed)
                            .orElseThrow(() -> new CommandFailure(new UnknownSetting(typed).message())));
            SettingsFile file = existingFile();
            SettingSources next = nextStart(file);
            Optional<SettingSources> running = SettingSources.ofRunningNode(folder());
            SettingSources sources = running.orElse(next);
            List<Shown> settings = withRemaining(sources.shown()).stream()
                    .filter(shown -> only.isEmpty() || only.equals(KnownSetting.named(shown.name())))
                    .sorted(Comparator.comparing(Shown::name))
                    .toList();
            Report report =
                    new Report(file.toString(), running.isPresent(), settings, pending(sources.file(), next.file()));
            output.show(
                    report,
                    () -> text(report)
                            + only.map(setting -> "\n" + plain(setting.meaning()) + ".")
                                    .orElse(all ? "" : "\nAll others have their defaults, which --all prints."));
            file.warnings().forEach(output::remark);
            UnknownSetting.among(next.variables()).forEach(unknown -> output.remark(unknown.message()));
            return 0;
        }

        private List<Shown> withRemaining(List<Shown> given) throws IOException {
            Map<String, String> stored = new HashMap<>();
            for (Path path : List.of(folder().secrets(), folder().databases())) {
                if (Files.exists(path)) {
                    EnvFile.read(path)
                            .values()
                            .keySet()
                            .forEach(key -> stored.put(key, String.valueOf(path.getFileName())));
                }
            }
            List<Shown> shown = new ArrayList<>(given);
            for (KnownSetting setting : KnownSetting.values()) {
                if (!setting.appliesToUp()
                        || setting == KnownSetting.ANVIL_DATA
                        || given.stream().map(Shown::name).anyMatch(setting.names()::contains)) {
                    continue;
                }
                String origin = stored.get(setting.name());
                if (origin != null) {
                    shown.add(new Shown(setting.name(), KnownSetting.masked(setting.name(), ""), origin));
                } else if (all || name != null) {
                    shown.add(new Shown(
                            setting.name(), plain(setting.defaultValue().replaceFirst(".*U: ", "")), "default"));
                }
            }
            return shown;
        }

        private static List<Shown> pending(Map<String, String> started, Map<String, String> now) {
            Set<String> names = new TreeSet<>(started.keySet());
            names.addAll(now.keySet());
            // The running node records these itself.
            names.removeAll(Set.of(
                    RememberedOptions.CATALOGUE,
                    RememberedOptions.METADATA,
                    KnownSetting.ANVIL_EXTERNAL_DATABASES.name()));
            return names.stream()
                    .filter(name -> !Objects.equals(started.get(name), now.get(name)))
                    .map(name -> now.containsKey(name)
                            ? new Shown(name, KnownSetting.masked(name, now.get(name)), "settings.env")
                            : new Shown(name, "", "removed"))
                    .toList();
        }

        private static String text(Report report) {
            return (report.running() ? "The node runs with these settings" : "The next start uses these settings")
                    + ". Its file is " + report.file() + ".\n\n" + table(report.settings())
                    + (report.pending().isEmpty()
                            ? ""
                            : "\nThese changes wait for a restart:\n\n" + table(report.pending()));
        }

        private static String table(List<Shown> settings) {
            Table table = new Table("NAME", "VALUE", "ORIGIN");
            settings.forEach(shown -> table.row(shown.name(), shown.value(), shown.origin()));
            return table.render();
        }

        private static String plain(String markdown) {
            return markdown.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replace("`", "");
        }
    }

    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            description = "Check the names and values of the settings for the next start.",
            footer = {"", "Exit codes: 0 valid, 1 failed, 2 invalid setting."})
    static final class Check extends OnNode {
        @Override
        public Integer call() throws IOException {
            SettingsFile file = existingFile();
            SettingSources next = nextStart(file);
            List<String> problems = new ArrayList<>(file.warnings());
            for (UnknownSetting unknown : UnknownSetting.among(next.variables())) {
                // A variable that resembles no setting may be the operator's own.
                Consumer<String> report = unknown.nearest().isPresent() ? problems::add : output::remark;
                report.accept("The variable " + unknown.message());
            }
            invalidIn(file, next.variables())
                    .forEach(invalid -> problems.add(
                            String.valueOf(next.located(invalid, file).getMessage())));
            output.show(
                    Map.of("problems", problems),
                    () -> problems.isEmpty()
                            ? "The settings of " + folder() + " are valid."
                            : String.join("\n", problems));
            return problems.isEmpty() ? 0 : CommandLine.ExitCode.USAGE;
        }
    }

    @Command(
            name = "set",
            mixinStandardHelpOptions = true,
            description = "Check settings and save them for the next start.")
    static final class Assign extends OnNode {
        @Parameters(
                paramLabel = "NAME=VALUE",
                arity = "1..*",
                description =
                        "NAME=- reads a line from standard input, which keeps a secret out of the list of processes.")
        private List<String> assignments = List.of();

        @Override
        public Integer call() throws IOException {
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            Map<String, String> values = new HashMap<>();
            for (String assignment : assignments) {
                if (!assignment.matches("[\\w.-]+=.*")) {
                    return refuse(List.of(
                            "argument " + (assignments.indexOf(assignment) + 1) + " is not NAME=VALUE in one line"));
                }
                String[] parts = assignment.split("=", 2);
                Optional<String> objection = SettingsFile.objectionTo(parts[0]);
                if (objection.isPresent()) {
                    return refuse(List.of(objection.get()));
                }
                values.put(parts[0], parts[1].equals("-") ? ask(parts[0], in) : parts[1]);
            }
            return change(values.keySet(), file -> file.with(values));
        }

        private static String ask(String name, BufferedReader in) throws IOException {
            Optional<String> value =
                    Terminal.isPresent() ? Terminal.askSecret(name + ": ") : Optional.ofNullable(in.readLine());
            return value.orElseThrow(() -> new CommandFailure("the standard input has no value for " + name));
        }
    }

    @Command(name = "unset", mixinStandardHelpOptions = true, description = "Remove settings from the file.")
    static final class Unset extends OnNode {
        @Parameters(paramLabel = "NAME", arity = "1..*", description = "The settings that return to their defaults.")
        private List<String> names = List.of();

        @Override
        public Integer call() throws IOException {
            SettingsFile present = existingFile();
            List<String> objections = names.stream()
                    .filter(name -> present.placeOf(name).isEmpty())
                    .flatMap(name -> SettingsFile.objectionTo(name).stream())
                    .toList();
            return objections.isEmpty() ? change(names, file -> file.without(names)) : refuse(objections);
        }
    }
}
