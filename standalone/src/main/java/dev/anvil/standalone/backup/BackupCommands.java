package dev.anvil.standalone.backup;

import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderFormat;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.postgres.backup.BackupInfo;
import dev.anvil.postgres.backup.Backups;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.standalone.setting.BackupSettings;
import dev.anvil.standalone.setting.DriveSelection;
import dev.anvil.standalone.setting.EncryptionKeyPrompt;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SettingSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** These commands use the files and the databases directly. The API has no call that reads or changes a backup. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Back up and restore the objects with their versions and history, the users, keys and settings.",
        footer = {
            "",
            "A PLACE is a folder, or a bucket of another store: https://HOST/BUCKET/PREFIX, with"
                    + " ANVIL_BACKUP_ACCESS_KEY and ANVIL_BACKUP_SECRET_KEY.",
            "",
            "Examples:",
            "  anvil up --backup-to /mnt/backups     creates one every day",
            "  anvil backup create --to /mnt/backups",
            "  anvil backup list",
            "  anvil up --from-backup /mnt/backups   starts a new store from the newest one"
        },
        subcommands = {
            BackupCommands.Create.class,
            BackupCommands.ListAll.class,
            BackupCommands.Verify.class,
            BackupCommands.Restore.class,
            BackupCommands.TakeOver.class,
            BackupCommands.Delete.class
        })
public final class BackupCommands {
    private static final String PLACE_HELP = "A folder or the URL of a bucket (default: that of the schedule).";

    private static final int INCOMPLETE = 3;

    /** What all subcommands share. */
    @Command(mixinStandardHelpOptions = true, sortOptions = false)
    abstract static class Subcommand implements Callable<Integer> {
        @Mixin
        final CommandOutputMixin output = new CommandOutputMixin();

        @Option(
                names = "--data",
                paramLabel = "DIR",
                defaultValue = DataFolder.DEFAULT,
                description = "The data folder of the instance (default: ${DEFAULT-VALUE}).")
        private Path data = DataFolder.defaultPath(System.getenv());

        @Override
        public Integer call() throws IOException, InterruptedException {
            DataFolder folder = new DataFolder(data);
            DataFolderOwner.require(folder);
            DataFolderFormat.require(folder);
            // Flyway would report each of its steps.
            ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME))
                    .setLevel(ch.qos.logback.classic.Level.OFF);
            BackupVariables environment = BackupVariables.read(folder, System.getenv());
            try {
                return run(InstanceLock.holder(folder).isPresent() ? environment.ofRunningInstance() : environment);
            } catch (SQLException | FlywayException e) {
                throw new CommandFailure(FailureMessage.of(e), e);
            }
        }

        /** Returns the exit code. */
        abstract int run(BackupVariables environment) throws IOException, SQLException, InterruptedException;

        static Optional<String> place(BackupVariables environment, String option, @Nullable String value) {
            return value == null
                    ? BackupSettings.read(SettingSources.ofVariables(environment.variables()))
                            .place()
                    : Optional.of(BackupSettings.parsePlace(option, value));
        }

        static String requiredPlace(BackupVariables environment, String option, @Nullable String value) {
            return place(environment, option, value)
                    .orElseThrow(() -> new InvalidSettingException(
                            option, "not set", "give a folder, or the URL of a bucket: https://HOST/BUCKET/PREFIX"));
        }

        /** Backups are needed most when the catalogue is lost. */
        Optional<BackupInfo.Recorded> readCatalogue(BackupVariables environment) throws InterruptedException {
            try {
                return Optional.of(new Backups(environment).readCatalogue());
            } catch (IOException | SQLException | CommandFailure | InvalidSettingException e) {
                output.remark("The states of backups are unknown, because the catalogue cannot be read: "
                        + FailureMessage.of(e));
                return Optional.empty();
            }
        }

        void warn(String warning) {
            output.line("WARNING  " + warning);
        }
    }

    @Command(name = "create", description = "Create a backup while clients are served, and test it by a restore.")
    static final class Create extends Subcommand {
        @Option(names = "--to", paramLabel = "PLACE", description = PLACE_HELP)
        private @Nullable String to;

        @Option(
                names = "--keep",
                paramLabel = "N",
                description = "Then delete all but the newest N backups in this place (default: delete none).")
        private int keep = Integer.MAX_VALUE;

        @Option(
                names = "--catalogue-only",
                description = "Leave out the content of the objects, so that a restore needs the drives.")
        private boolean catalogueOnly;

        @Override
        int run(BackupVariables environment) throws IOException, SQLException, InterruptedException {
            InvalidSettingException.throwIf(keep < 1, "--keep", keep, "give at least 1");
            String address = requiredPlace(environment, "--to", to);
            if (to != null) {
                // A typing error must not count as a failed backup.
                BackupSettings.requireFolder("--to", address);
            }
            boolean withContents = !catalogueOnly
                    && !BackupSettings.read(SettingSources.ofVariables(environment.variables()))
                            .catalogueOnly();
            Backups.Created created =
                    new Backups(environment).create(address, new Backups.Options(keep, withContents), output::line);
            created.warnings().forEach(this::warn);
            output.show(
                    Map.of(
                            "name",
                            created.name(),
                            "place",
                            address,
                            "tested",
                            created.tested(),
                            "complete",
                            created.complete()),
                    () -> "The backup " + created.name() + " was created. " + testResult(created.tested())
                            + "\nA restore needs " + (withContents ? "only that place" : "the drives") + " and "
                            + InstanceVariables.SECRET_ENCRYPTION_KEY
                            + ". Keep that key elsewhere.");
            return withContents && !created.complete() ? INCOMPLETE : 0;
        }
    }

    @Command(
            name = "verify",
            description = "Read all backups in a place, and replace the packs that are damaged or missing.",
            footer = {"", "The exit code is 3 if a backup is incomplete afterwards."})
    static final class Verify extends Subcommand {
        @Option(names = "--from", paramLabel = "PLACE", description = PLACE_HELP)
        private @Nullable String from;

        @Override
        int run(BackupVariables environment) throws IOException, SQLException, InterruptedException {
            Backups.Verified verified = new Backups(environment).verify(address(environment), output::line);
            verified.warnings().forEach(this::warn);
            output.show(
                    verified,
                    () -> "Read " + HumanReadableText.count(verified.backups(), "backup") + " and "
                            + HumanReadableText.count(verified.packs(), "pack") + ". "
                            + (verified.incomplete().isEmpty()
                                    ? "All backups are complete."
                                    : "These backups are incomplete:\n  "
                                            + String.join("\n  ", verified.incomplete())));
            return verified.incomplete().isEmpty() ? 0 : INCOMPLETE;
        }

        /** A store without a schedule, such as a drill, may still know just one place. */
        private String address(BackupVariables environment) throws IOException, SQLException, InterruptedException {
            if (place(environment, "--from", from).isEmpty()) {
                Set<String> known =
                        Set.copyOf(new Backups(environment).readCatalogue().places());
                if (known.size() == 1) {
                    return known.iterator().next();
                }
            }
            return requiredPlace(environment, "--from", from);
        }
    }

    @Command(
            name = "take-over",
            description = "Make a store that was started from a backup the successor of its original.")
    static final class TakeOver extends Subcommand {
        @Mixin
        private final ConsentMixin consent = new ConsentMixin();

        @Override
        int run(BackupVariables environment) throws IOException, SQLException, InterruptedException {
            if (!consent.permits(
                    output,
                    () -> "This store will replicate, send notifications and alerts, and create and delete"
                            + " backups in place of its original, which must not run any more.")) {
                return 0;
            }
            boolean wasDrill = new Backups(environment).takeOver();
            boolean hasSchedule = place(environment, "--to", null).isPresent();
            output.show(
                    Map.of("wasDrill", wasDrill),
                    () -> "This store is now the successor. Its first backup locks the original out of the place"
                            + (hasSchedule
                                    ? ", and begins within a minute."
                                    : ", so start it with --backup-to PLACE now."));
            return 0;
        }
    }

    private static String testResult(boolean restored) {
        return restored
                ? "It was tested by a restore."
                : "Its file is intact, but it could not be tested by a restore.";
    }

    @Command(name = "list", description = "List the backups, and whether they are complete.")
    static final class ListAll extends Subcommand {
        @Option(names = "--from", paramLabel = "PLACE", description = "A folder or a bucket (default: all known ones).")
        private @Nullable String from;

        @Override
        int run(BackupVariables environment) throws InterruptedException {
            Set<String> addresses = new TreeSet<>();
            place(environment, "--from", from).ifPresent(addresses::add);
            Optional<BackupInfo.Recorded> recorded = readCatalogue(environment);
            if (recorded.isEmpty()) {
                addresses.add(requiredPlace(environment, "--from", from));
            } else if (from == null) {
                addresses.addAll(recorded.get().places());
            }
            List<BackupInfo> backups = new ArrayList<>();
            int exitCode = 0;
            for (String address : addresses) {
                Backups.Listing listing = new Backups(environment).list(address, recorded);
                if (listing.failure().isPresent()) {
                    output.failure(
                            "cannot list " + address + ": " + listing.failure().get());
                    exitCode = 1;
                }
                backups.addAll(listing.backups());
            }
            output.show(backups, () -> backups.isEmpty() ? "No backups were found." : table(backups));
            return exitCode;
        }

        private static String table(List<BackupInfo> backups) {
            Table table = new Table("NAME", "PLACE", "CATALOGUE", "OBJECTS", "STATE", "REMARKS");
            backups.forEach(backup -> table.row(
                    backup.name(),
                    backup.place(),
                    backup.bytes()
                            .map(bytes -> new HumanReadableBytes(bytes).toString())
                            .orElse(""),
                    backup.objects() ? "included" : "on the drives",
                    backup.state().name().toLowerCase(Locale.ROOT),
                    String.join("; ", backup.remarks())));
            return table.render();
        }
    }

    @Command(name = "restore", description = "Replace the catalogue of a stopped instance by a backup.")
    static final class Restore extends Subcommand {
        @Parameters(
                paramLabel = "NAME",
                arity = "0..1",
                description = "The backup, as `anvil backup list` shows it (default with --new-store: the newest).")
        private String name = "";

        @Option(
                names = "--new-store",
                description =
                        "Do what `anvil up --from-backup` does, without starting: for separate services and Kubernetes.")
        private boolean newStore;

        @Option(names = "--from", paramLabel = "PLACE", description = PLACE_HELP)
        private @Nullable String from;

        @Option(names = "--dry-run", description = "Only restore it into a temporary server. The instance may run.")
        private boolean dryRun;

        @Option(names = "--yes", description = "Confirm that all changes since the backup are undone.")
        private boolean confirmed;

        @Option(
                names = "--drives",
                paramLabel = "PATHS",
                parameterConsumer = DriveSelection.PathArguments.class,
                description = "Where the disks are mounted, if the data folder is a new one.")
        private @Nullable String drives;

        @Override
        int run(BackupVariables given) throws IOException, SQLException, InterruptedException {
            BackupVariables environment = given.withKey(EncryptionKeyPrompt.read(given.folder(), given.variables()));
            String address = requiredPlace(environment, "--from", from);
            Backups backups = new Backups(environment);
            if (newStore) {
                InvalidSettingException.throwIf(
                        dryRun || drives != null, "--new-store", "set", "leave out --dry-run and --drives");
                restoreAsNewStore(backups, environment.folder(), address);
                return 0;
            }
            InvalidSettingException.throwIf(
                    name.isEmpty(), "NAME", "missing", "give a name that `anvil backup list` shows");
            boolean hasContents = backups.hasContents(address, name);
            Optional<BackupInfo.Recorded> recorded = readCatalogue(environment);
            if (!hasContents
                    || recorded.filter(known -> known.names().contains(name)).isPresent()) {
                BackupInfo.warning(name, recorded).ifPresent(this::warn);
            }
            if (dryRun || !confirmed) {
                output.lines("""
                        A restore undoes every change since the backup, in all buckets, and replaces the copies of the \
                        catalogue on the drives.
                          - If the system disk has died, `anvil recover` gets the latest catalogue from the drives.
                          - For a mistake in one bucket, try `anvil restore` first.""");
            }
            if (dryRun) {
                boolean tested = backups.test(address, name, output::line);
                output.show(
                        Map.of("name", name, "tested", tested),
                        () -> "The backup " + name + " was read. " + testResult(tested) + " Nothing was changed.");
                return tested ? 0 : 1;
            }
            restore(backups, environment.folder(), address);
            return 0;
        }

        private void restoreAsNewStore(Backups backups, DataFolder folder, String address)
                throws IOException, SQLException, InterruptedException {
            Files.createDirectories(folder.root());
            try (InstanceLock _ = InstanceLock.acquire(folder)
                    .orElseThrow(() -> new CommandFailure("anvil is running in " + folder))) {
                String restored = backups.restoreAsNewStore(
                        address, Optional.of(name).filter(given -> !given.isEmpty()), List.of(), output::line);
                boolean hasNode = !System.getenv().containsKey(KnownSetting.REGIONAL_DATABASE_URL.name());
                output.show(Map.of("name", restored), () -> StartFromBackup.describe(restored, folder, hasNode));
            }
        }

        private void restore(Backups backups, DataFolder folder, String address)
                throws IOException, SQLException, InterruptedException {
            if (!confirmed) {
                ConsentMixin.ask();
            }
            List<Path> named = drives == null ? List.of() : DriveSelection.parse("--drives", drives);
            DriveSelection.requireNoOtherFormat(folder, named);
            Files.createDirectories(folder.root());
            try (InstanceLock _ = InstanceLock.acquire(folder)
                    .orElseThrow(() -> new CommandFailure("anvil is running in " + folder + ": stop it with `"
                            + InvokedCommandName.withFolder("down", folder) + "`, and all other nodes too"))) {
                backups.restore(address, name, named, output::line);
            }
            if (RememberedOptions.read(folder).values().containsKey(RememberedOptions.CATALOGUE)) {
                warn("Start this node before all others, which serve the former catalogue until they hear of it.");
            }
            // Separate services have no data folder, so their restore runs in one that `anvil up` has never used.
            boolean hasNode = !named.isEmpty()
                    || Files.exists(folder.driveList())
                    || !System.getenv().containsKey(KnownSetting.REGIONAL_DATABASE_URL.name());
            output.show(Map.of("name", name), () -> """
                    The backup %s was restored. No shards are deleted until you allow it. Continue with:
                      %s
                      %s
                      %s    # deletes what was written after the backup""".formatted(
                            name,
                            hasNode
                                    ? InvokedCommandName.withFolder("up", folder)
                                    : "(start the metadata services, or the nodes)",
                            hasNode ? InvokedCommandName.withFolder("admin verify", folder) : "anvil admin verify",
                            hasNode
                                    ? InvokedCommandName.withFolder("admin sweep resume", folder)
                                    : "anvil admin sweep resume"));
        }
    }

    @Command(name = "delete", description = "Delete a backup, and the content that only it has kept.")
    static final class Delete extends Subcommand {
        @Parameters(paramLabel = "NAME", description = "The backup, as `anvil backup list` shows it.")
        private String name = "";

        @Option(names = "--keep-file", description = "Only forget it, for example if its place is gone.")
        private boolean keepFile;

        @Mixin
        private final ConsentMixin consent = new ConsentMixin();

        @Override
        int run(BackupVariables environment) throws IOException, SQLException, InterruptedException {
            Optional<BackupInfo.Recorded> recorded = readCatalogue(environment);
            if (!consent.permits(output, () -> loss(recorded))) {
                return 0;
            }
            new Backups(environment).delete(name, keepFile, output::line);
            output.show(Map.of("name", name), () -> "The backup " + name + " is no longer kept.");
            return 0;
        }

        private String loss(Optional<BackupInfo.Recorded> recorded) {
            List<String> names = recorded.map(BackupInfo.Recorded::names).orElse(List.of());
            if (!names.contains(name)) {
                throw new CommandFailure(
                        "the backup " + name + " is not known to this catalogue: see `anvil backup list`");
            }
            long others = names.stream()
                    .filter(other -> !other.equals(name)
                            && BackupInfo.warning(other, recorded).isEmpty())
                    .count();
            return "This gives up the backup " + name + " and the deleted objects that only it has kept. It leaves "
                    + HumanReadableText.count(others, "complete backup") + ".";
        }
    }
}
