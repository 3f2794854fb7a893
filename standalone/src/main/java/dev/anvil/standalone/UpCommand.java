package dev.anvil.standalone;

import dev.anvil.cli.connection.Profiles;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.cli.output.Terminal;
import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderFormat;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.member.MetadataAdmission;
import dev.anvil.standalone.backup.StartFromBackup;
import dev.anvil.standalone.join.JoinedNodeRoles;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.process.FolderRemover;
import dev.anvil.standalone.process.SelfLauncher;
import dev.anvil.standalone.server.InstanceLaunch;
import dev.anvil.standalone.server.InstanceLifecycle;
import dev.anvil.standalone.service.AotContexts;
import dev.anvil.standalone.setting.EphemeralSettings;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.SeedFolder;
import dev.anvil.standalone.setting.UpOptions;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "up",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Start all services on this machine, with PostgreSQL, and run until Ctrl-C.",
        footer = {
            "",
            "Every option can also be set with the variable named in its description, and variables can be stored"
                    + " with `anvil config set NAME=VALUE`. `anvil config show --all` lists all, such as:",
            "  GLOBAL_DATABASE_URL, REGIONAL_DATABASE_URL",
            "      postgres:// URLs; if set, no PostgreSQL is started",
            "  JWT_SECRET, ANVIL_SECRET_ENCRYPTION_KEY, ANVIL_CLUSTER_SECRET",
            "      generated and kept in DIR if not set",
            "  BOOTSTRAP_ADDRS, ENABLE_MDNS, PUBLIC_CLUSTER_ADDRS, PUBLIC_API_ADDR",
            "      discovery of the other nodes",
            "  METADATA_ADDRS, MEMBERSHIP_ADDRS",
            "      addresses of these services if --roles excludes them",
            "  ANVIL_LOG_FORMAT",
            "      logstash, ecs or gelf for a log in JSON",
            "  ANVIL_LOG_LEVEL",
            "      error, warn, info (default), debug or trace",
            "  ANVIL_MEMORY",
            "      the most memory to use, for example 4GiB",
            "",
            "Examples:",
            "  anvil up",
            "  anvil up --detach --data /srv/anvil --s3 0.0.0.0:9000 --drives /mnt/d{1...6}",
            "  anvil up --ephemeral --buckets photos",
            "  anvil up --ephemeral --seed ./fixtures",
            "  anvil up --from-backup /mnt/backups",
            "  anvil up --domain s3.example.com",
            "  anvil up --roles storage,membership",
            "",
            "Exit codes: 0 started with --detach, 1 failed, 2 invalid setting, 130 or 143 stopped."
        })
final class UpCommand implements Callable<Integer> {
    static final String DETACH = "--detach";

    /** Exists in each folder that MinIO has used. */
    private static final String MINIO_FOLDER = ".minio.sys";

    @Mixin
    private final UpOptions options = new UpOptions();

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = DETACH,
            description =
                    "Return when ready and run in the background, with a restart after a crash; `anvil down` stops it.")
    private boolean detach;

    @Option(
            names = "--ephemeral",
            description = "Start a store for tests, which keeps nothing: a temporary folder, one drive, no syncs, and"
                    + " the access key anvil-test with the secret anvil-test-secret.")
    private boolean ephemeral;

    @Option(
            names = "--from-backup",
            paramLabel = "PLACE",
            description =
                    "Start a new store from the newest backup in this folder or bucket, or from PLACE/NAME. It serves"
                            + " at once, and is a harmless drill until `anvil backup take-over`.")
    private @Nullable String fromBackup;

    @Option(
            names = {"-v", "--verbose"},
            description = "Also print when each service has started, and the internal addresses.")
    private boolean verbose;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (ephemeral) {
            if (spec != null && spec.commandLine().getParseResult().hasMatchedOption("--data")) {
                throw EphemeralSettings.refusal("--data");
            }
            if (fromBackup != null) {
                throw EphemeralSettings.refusal("--from-backup");
            }
            return detach ? new EphemeralStart().detach(arguments()) : new EphemeralStart().run(options, verbose);
        }
        UpSettings settings = readSettings(options, System.getenv());
        create(settings.folder());
        if (fromBackup != null) {
            StartFromBackup.prepare(settings, fromBackup);
            // The backup has brought settings and keys.
            settings = readSettings(options, System.getenv());
        }
        StartFromBackup.requireNotInterrupted(settings.folder());
        if (detach) {
            return new DetachedProcessLauncher(settings.folder(), arguments(), System.out).await();
        }
        if (settings.network().isPresent() && settings.remembered().values().containsKey(RememberedOptions.METADATA)) {
            updateRoles(settings);
            settings = readSettings(options, System.getenv());
        }
        return run(settings, Optional.empty(), verbose);
    }

    private static void updateRoles(UpSettings settings) throws IOException, InterruptedException {
        // The log file is not open yet, and gRPC would report each of its steps.
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME))
                .setLevel(ch.qos.logback.classic.Level.WARN);
        Secrets secrets = Secrets.loadOrCreate(settings.folder(), settings.secrets(), new SecureRandom());
        MetadataAdmission admission = new MetadataAdmission(
                settings.nodeAddress().orElseThrow().toString(),
                () -> NodeNetwork.of(settings, secrets).channels(),
                System.out::println);
        new JoinedNodeRoles(settings.folder(), admission::ask, System.out::println).update();
    }

    /** Also refuses data folders that cannot be used. */
    static UpSettings readSettings(UpOptions options, Map<String, String> environment) throws IOException {
        DataFolder folder = options.folder();
        DataFolderOwner.require(folder);
        DataFolderFormat.require(folder);
        folder.requireNotEphemeral();
        OptionalLong running = InstanceLock.holder(folder);
        if (running.isPresent()) {
            throw alreadyRunning(folder, running);
        }
        if (Files.exists(folder.root().resolve(MINIO_FOLDER))) {
            throw new CommandFailure(
                    folder + " contains the data of MinIO, which Anvil does not read: use another folder,"
                            + " and copy the objects as described in docs/operations/moving-from-minio.md");
        }
        return UpSettings.read(options, environment);
    }

    private static void create(DataFolder folder) {
        try {
            Files.createDirectories(folder.root());
        } catch (IOException e) {
            throw new CommandFailure(
                    "cannot create the data folder " + folder + " (" + ErrorMessageFormatter.of(e)
                            + "): give a folder that you can write to with --data DIR",
                    e);
        }
    }

    static int run(UpSettings settings, Optional<FolderRemover> temporaryFolder, boolean verbose)
            throws IOException, InterruptedException {
        DataFolder folder = settings.folder();
        Optional<SeedFolder> seed = SeedFolder.of(settings);
        create(folder);
        try (InstanceLock _ =
                InstanceLock.acquire(folder).orElseThrow(() -> alreadyRunning(folder, OptionalLong.empty()))) {
            // `anvil down` may run between a crash and the restart. It deletes the supervisor file before it checks the
            // lock, and this process checks the file after it has acquired the lock, so one of them notices the other.
            if (DetachedProcessLauncher.lastExit().isPresent() && !Files.exists(folder.supervisor())) {
                return 0;
            }
            AotContexts.enableIfApplicable(settings, settings.environment(), System.getProperties());
            InstanceLaunch launch = new InstanceLaunch(
                    DetachedProcessLauncher.isDetached(),
                    Terminal.isPresent(),
                    verbose,
                    dataOption(folder),
                    DetachedProcessLauncher.lastExit(),
                    new SelfLauncher(StandaloneApplication.class),
                    (current, accessKey, progress) -> {
                        // The manifest comes first, because it may turn on versioning or encryption for the seed.
                        StartManifest.apply(current, accessKey, progress);
                        if (seed.isPresent()) {
                            StartSeed.load(seed.get(), current, accessKey, progress);
                        }
                    },
                    temporaryFolder);
            new InstanceLifecycle(settings, launch).run();
        }
        return 0;
    }

    /** Returns the option for suggested commands, or nothing if they find the folder from this directory anyway. */
    static String dataOption(DataFolder folder) {
        Map<String, String> environment = System.getenv();
        // Another terminal may lack the variable of the folder, and a profile or an endpoint would win over the folder.
        boolean isFound = !environment.containsKey(DataFolder.VARIABLE)
                && !environment.containsKey(InstanceVariables.ENDPOINT)
                && Files.notExists(Profiles.of(environment).file(Profiles.DEFAULT))
                && new DataFolder(DataFolder.defaultPath(environment)).equals(folder);
        return isFound ? "" : " --data " + ShellArgumentQuoter.of(folder.toString());
    }

    private List<String> arguments() {
        return spec == null
                ? List.of()
                : spec.commandLine().getParent().getParseResult().originalArgs();
    }

    private static CommandFailure alreadyRunning(DataFolder folder, OptionalLong pid) {
        String anvil = InvokedCommandName.asTyped();
        return new CommandFailure("anvil is already running in " + folder
                + (pid.isPresent() ? " (process " + pid.getAsLong() + ")" : "") + ": `" + anvil + " status --data "
                + folder
                + "` shows its state, `" + anvil + " down --data " + folder
                + "` stops it, and --data DIR starts another instance in a different folder");
    }
}
