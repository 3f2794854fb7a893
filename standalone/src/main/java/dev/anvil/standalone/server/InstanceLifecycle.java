package dev.anvil.standalone.server;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.EphemeralMode;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.database.InstanceDatabases;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.memory.ElasticHeap;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.memory.SoftHeapLimit;
import dev.anvil.runtime.setting.UnknownSetting;
import dev.anvil.runtime.watchdog.GarbageCollectionWatchdog;
import dev.anvil.standalone.database.DatabaseWiring;
import dev.anvil.standalone.lifecycle.InstanceContext;
import dev.anvil.standalone.lifecycle.InstancePart;
import dev.anvil.standalone.lifecycle.StartPhase;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.output.InstanceLogFile;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.service.ServiceConfiguration;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.SettingsFile;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an instance: prepares its folder, and then lets Spring start the beans of {@link InstanceConfiguration} and
 * {@link ServiceConfiguration} in the order of {@link StartPhase}. A signal stops them in reverse.
 */
public final class InstanceLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceLifecycle.class);

    /** The exit codes of the JVM with -XX:+ExitOnOutOfMemoryError, of the watchdog, and after SIGKILL. */
    private static final Map<String, String> CRASHES = Map.of(
            "3",
            " (out of memory)",
            String.valueOf(GarbageCollectionWatchdog.EXIT_CODE),
            " (out of memory: it only collected garbage)",
            "137",
            " (killed; anvil.out has the reason if it did not answer)");

    private final UpSettings requestedSettings;
    private final InstanceLaunch launch;
    private final DataFolder folder;
    private final ReadyFiles readyFiles;
    private final HeapDumps dumps;
    private final PrintStream out = System.out;
    private final StartupProgress progress;

    /** Null until the beans exist. Guarded by this, like the next field. */
    private @Nullable InstanceContext context;

    private boolean stopping;

    public InstanceLifecycle(UpSettings settings, InstanceLaunch launch) {
        this.requestedSettings = settings;
        this.launch = launch;
        this.progress = new StartupProgress(out, launch.verbose());
        this.folder = settings.folder();
        this.readyFiles = new ReadyFiles(folder);
        this.dumps = new HeapDumps(folder.dumps());
    }

    /** Never returns normally. A signal ends the process after all services have stopped. */
    public void run() throws IOException, InterruptedException {
        GarbageCollectionWatchdog.start();
        SoftHeapLimit.start(ElasticHeap.usualBytes());
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        List<String> warnings = printSettings();
        UpSettings settings = prepareFolder();
        InstanceLogFile log = InstanceLogFile.to(folder.log(), settings.logFormat(), settings.logLevel());
        warnings.forEach(warning -> LOG.warn("Check the settings: {}", warning));
        launch.lastExit().ifPresent(this::reportCrash);
        Secrets secrets = Secrets.loadOrCreate(folder, settings.secrets(), new SecureRandom());
        secrets.replacedIn(settings.secrets())
                .forEach(name -> progress.print("ignoring the variable " + name + ", which a rotation has replaced"));
        if (settings.roles().runs(ServiceRole.STORAGE)) {
            DriveFolders drives = new DriveFolders(folder, settings.drives().folders());
            drives.requireMounted();
            drives.create(progress::print);
            folder.remember(settings.drives());
        }
        // After a failed start, the parts must have stopped before the caller releases the lock of the folder.
        try (InstanceContext wired = wire(settings, secrets, log, InstancePart::start)) {
            wired.startParts();
            new CountDownLatch(1).await();
        }
    }

    /** Returns the warnings, which are repeated when the log is open. */
    private List<String> printSettings() throws IOException {
        out.println("anvil in " + folder);
        if (EphemeralMode.isEnabled()) {
            out.println("  This store is ephemeral: everything in it is deleted when it stops.");
        }
        if (Files.exists(folder.settings())) {
            out.println("  with " + requestedSettings.remembered() + "\n  from " + folder.settings()
                    + ", which options and variables override");
        }
        List<String> warnings = new ArrayList<>(SettingsFile.read(folder).warnings());
        UnknownSetting.among(requestedSettings.sources().variables())
                .forEach(unknown -> warnings.add(unknown.message()));
        warnings.forEach(warning -> out.println("  WARNING: " + warning));
        return warnings;
    }

    /** Returns the settings with the ports that the instance will use. */
    private UpSettings prepareFolder() throws IOException {
        if (InstanceDatabases.wouldBeCreated(DatabaseWiring.options(requestedSettings))) {
            new DriveFolders(folder, requestedSettings.drives().folders()).requireUnused();
        }
        new LocalCatalogue(folder).makeRoomForStart();
        readyFiles.delete();
        UpSettings settings = requestedSettings.withFreePorts(progress::print);
        // A restart after a crash repeats old options, which must not replace later changes of the file.
        if (launch.lastExit().isEmpty()) {
            requestedSettings.remembered().write(folder);
        }
        requestedSettings.sources().write(folder);
        return settings;
    }

    private void reportCrash(String exitCode) {
        LOG.error(
                "The previous process crashed; this process replaces it. Exit code {}{}; newest heap dump: {}",
                exitCode,
                CRASHES.getOrDefault(exitCode, ""),
                dumps.newest().map(Path::toString).orElse("none"));
    }

    /**
     * Creates the beans. This does not block, so a signal can wait for it.
     *
     * @param startDatabases is called first, because most services wait for the databases, which need no other bean
     */
    synchronized InstanceContext wire(
            UpSettings settings, Secrets secrets, InstanceLogFile log, Consumer<InstancePart<?>> startDatabases)
            throws IOException {
        if (stopping) {
            throw InstanceContext.stoppedEarly();
        }
        // Whatever can refuse the start is created here, because Spring would wrap its message.
        NodeNetwork network = NodeNetwork.of(settings, secrets);
        MemoryBudget memory = MemoryBudget.ofThisProcess();
        BackgroundTask dumpLimit = dumps.limit();
        InstancePart<InstanceDatabases> databases = databases(settings, secrets, network);
        startDatabases.accept(databases);

        InstanceContext wired = new InstanceContext();
        wired.provide(network, memory, dumpLimit, databases);
        wired.provide(settings, secrets, launch, log, progress, readyFiles);
        InstanceConfiguration.COMPONENTS.forEach(wired::register);
        ServiceConfiguration.COMPONENTS.forEach(wired::register);
        try {
            wired.refresh();
        } catch (RuntimeException e) {
            databases.stop();
            throw e;
        }
        context = wired;
        return wired;
    }

    /** PostgreSQL starts at the same time as the services that do not need it. */
    private InstancePart<InstanceDatabases> databases(UpSettings settings, Secrets secrets, NodeNetwork network) {
        DriveFolders drives = new DriveFolders(folder, settings.drives().folders());
        Callable<InstanceDatabases> start = () ->
                DatabaseWiring.start(settings, secrets, network, progress, drives::requireUnused, readyFiles::update);
        return new InstancePart<>(StartPhase.DATABASES, "PostgreSQL", start)
                .concurrently()
                .interruptibly();
    }

    private synchronized void stop() {
        stopping = true;
        try {
            readyFiles.withdraw();
        } catch (IOException e) {
            out.println("anvil: cannot delete the files that mark a running instance in " + folder + ": "
                    + FailureMessage.of(e));
        }
        if (context == null && launch.temporaryFolder().isEmpty()) {
            return;
        }
        out.println("anvil is stopping: running requests are completed first");
        if (context != null) {
            context.close();
        }
        launch.temporaryFolder().ifPresent(remover -> InstancePart.closeOrReport("temporary folder", remover));
        out.println("anvil stopped");
    }
}
