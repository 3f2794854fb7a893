package dev.anvil.standalone;

import dev.anvil.cli.output.Terminal;
import dev.anvil.console.session.Credentials;
import dev.anvil.console.session.OneTimeSignInLink.Link;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.ServiceAddresses;
import dev.anvil.model.EphemeralMode;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.database.InstanceDatabases;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.log.StartupWaitLog;
import dev.anvil.runtime.memory.ElasticHeap;
import dev.anvil.runtime.memory.SoftHeapLimit;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.UnknownSetting;
import dev.anvil.runtime.tls.CertificateRenewal;
import dev.anvil.runtime.watchdog.GarbageCollectionWatchdog;
import dev.anvil.standalone.backup.BackupSchedule;
import dev.anvil.standalone.database.DatabaseWiring;
import dev.anvil.standalone.https.CertificateRenewer;
import dev.anvil.standalone.https.ServedCertificate;
import dev.anvil.standalone.meter.ConsoleMetrics;
import dev.anvil.standalone.node.AcmeAccountKey;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.output.InstanceLogFile;
import dev.anvil.standalone.output.OutputFileRotation;
import dev.anvil.standalone.output.ReadyMessage;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.peer.InitialBucketCreator;
import dev.anvil.standalone.peer.InitialTenantCreator;
import dev.anvil.standalone.process.ConsoleProcessSupervisor;
import dev.anvil.standalone.process.HangWatchdogScript;
import dev.anvil.standalone.process.SelfLauncher;
import dev.anvil.standalone.rotation.NodeSecrets;
import dev.anvil.standalone.service.ServiceLauncher;
import dev.anvil.standalone.service.ServiceSettingsCheck;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.SettingsFile;
import dev.anvil.standalone.setting.UpSettings;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all services in one process, from the start to the shutdown.
 * <pre>
 *   ports → secrets → PostgreSQL, services → region, tenant, user → drives found → files written: ready → console
 *   signal → files removed → services drain → PostgreSQL stops
 * </pre>
 *
 * <p>The files that signal readiness exist only while the instance is ready.
 */
final class InstanceLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceLifecycle.class);

    /** The exit codes of the JVM with -XX:+ExitOnOutOfMemoryError, of the watchdog, and after SIGKILL. */
    private static final Map<String, String> CRASHES = Map.of(
            "3",
            " (out of memory)",
            String.valueOf(GarbageCollectionWatchdog.EXIT_CODE),
            " (out of memory: it only collected garbage)",
            "137",
            " (killed; anvil.out has the reason if it did not answer)");

    private static final Set<Status.Code> UNREACHABLE = Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

    private final UpSettings requestedSettings;
    private final DataFolder folder;
    private final PrintStream out;
    private final StartupProgress progress;
    private final StartedComponents components = new StartedComponents();

    /** Null unless the instance is ready. Guarded by this. */
    private @Nullable ReadyFiles readyFiles;

    private volatile Optional<ConsoleProcessSupervisor> consoleProcess = Optional.empty();

    InstanceLifecycle(UpSettings settings, PrintStream out) {
        this.requestedSettings = settings;
        this.folder = settings.folder();
        this.out = out;
        this.progress = new StartupProgress(out);
    }

    /** Adds a component that is closed after all that {@link #run} starts. */
    void closeLast(String name, AutoCloseable component) {
        components.add(name, component);
    }

    /** Never returns normally. A signal ends the process after all services have stopped. */
    void run() throws IOException, InterruptedException {
        GarbageCollectionWatchdog.start();
        SoftHeapLimit.start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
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
        if (InstanceDatabases.wouldBeCreated(DatabaseWiring.options(requestedSettings))) {
            requireUnusedDrives();
        }
        new LocalCatalogue(folder).makeRoomForStart();
        removeReadyFiles();
        UpSettings settings = requestedSettings.withFreePorts(progress::print);
        // A restart after a crash repeats old options, which must not replace later changes of the file.
        if (DetachedProcessLauncher.lastExit().isEmpty()) {
            requestedSettings.remembered().write(folder);
        }
        requestedSettings.sources().write(folder);
        InstanceLogFile log = InstanceLogFile.to(folder.log(), settings.logFormat(), settings.logLevel());
        warnings.forEach(warning -> LOG.warn("Check the settings: {}", warning));
        HeapDumps dumps = new HeapDumps(folder.dumps());
        DetachedProcessLauncher.lastExit().ifPresent(code -> reportCrash(code, dumps));
        if (dumps.setPath()) {
            BackgroundTask limit = BackgroundTask.every(Duration.ofHours(1), "heap-dumps", dumps::allowOnePerDay);
            limit.start();
            components.add("limit of heap dumps", limit);
        }
        components.add(
                "rotation of output files",
                OutputFileRotation.start(
                        folder.console(), folder.postgres().resolve("postgres.log"), folder.standbyLog()));
        Secrets secrets = Secrets.loadOrCreate(folder, settings.secrets(), new SecureRandom());
        secrets.replacedIn(settings.secrets())
                .forEach(name -> progress.print("ignoring the variable " + name + ", which a rotation has replaced"));
        if (settings.roles().runs(ServiceRole.STORAGE)) {
            DriveFolders drives = new DriveFolders(folder, settings.drives().folders());
            drives.requireMounted();
            drives.create();
            folder.remember(settings.drives());
        }
        NodeNetwork network = NodeNetwork.of(settings, secrets);
        CompletableFuture<InstanceDatabases> databases = startDatabases(settings, secrets, network);
        network.listen(settings);
        CertificateRenewal renewal = startHttps(settings, secrets);
        ServiceLauncher services = components.add(
                "services", ServiceLauncher.start(settings, secrets, network, databases, renewal, progress));
        components.add("handover of the catalogue", databases.join()::handOver);
        if (settings.roles().runs(ServiceRole.STORAGE)) {
            new DriveFolders(folder, settings.drives().folders()).markAsUsed();
        }
        boolean hasCopies = databases.join().completeStart();
        Optional<InitialTenantCreator.InitialAccessKey> accessKey = runFirstStart(settings, services);
        if (settings.roles().runs(ServiceRole.GATEWAY)) {
            HostPort gateway = new HostPort(
                    settings.localHost(settings.api()), settings.api().port());
            accessKey.ifPresent(key -> new InitialBucketCreator(gateway, key).create(settings.buckets()));
        }
        databases.join().awaitMembers(services.view());
        StartManifest.apply(settings, accessKey, progress::print);
        services.firstStartCompleted();
        ReadinessWaiter.await(settings, services, progress);
        SecretCopies copies = new SecretCopies(settings, secrets, services, databases.join());
        services.rotations().serve(new NodeSecrets(services.hostId(), folder, secrets, copies));
        setReadyFiles(new ReadyFiles(
                settings,
                secrets,
                databases.join()::urls,
                accessKey,
                new ServiceAddresses(services.addresses()).toFile()));
        accessKey.ifPresent(key -> services.adminKeyWatcher().watch(key.id()));
        components
                .add("key in anvil.env", services.adminKeyWatcher().task(copies::updateAdminKey))
                .start();
        progress.print("ready");
        HostPort management = withLocalHost(settings, settings.management());
        HostPort s3 =
                settings.roles().runs(ServiceRole.GATEWAY) ? withLocalHost(settings, settings.plainS3()) : management;
        // In a terminal, people stop and continue it with Ctrl-Z and `fg`.
        components.add(
                "liveness check",
                HangWatchdogScript.start(management, s3, folder.dumps(), DetachedProcessLauncher.isDetached()));
        // The output may be kept in the log of a container or of systemd. There, only the start that has generated the
        // secret prints it. The output of a detached instance is a file, so its launcher adds the secrets.
        boolean detached = DetachedProcessLauncher.isDetached();
        boolean showSecret = !detached
                && (accessKey
                                .filter(InitialTenantCreator.InitialAccessKey::isNew)
                                .isPresent()
                        || Terminal.isPresent());
        boolean showLink =
                showSecret || detached && DetachedProcessLauncher.lastExit().isEmpty();
        Optional<String> console =
                startConsole(settings, secrets, services.consoleMetrics(), accessKey.filter(_ -> showLink));
        if (hasCopies && Files.notExists(folder.keyShown())) {
            showEncryptionKey(secrets, showSecret);
        }
        new ReadyMessage(settings, accessKey, showSecret, showLink, console, services.redundancy()).print(out);
        if (!DetachedProcessLauncher.isDetached()) {
            log.showOnTerminal();
        }
        components.add("backups", BackupSchedule.start(settings));
        ElasticHeap.ofThisProcess(services.memory()::emptyPools, () -> mayPause(settings))
                .map(heap -> BackgroundTask.every(ElasticHeap.INTERVAL, "elastic-heap", heap::adjust))
                .ifPresent(task -> components.add("size of the heap", task).start());
        new CountDownLatch(1).await();
    }

    /** A member of a replicated catalogue could lose its lease during a full collection. */
    private static boolean mayPause(UpSettings settings) {
        try {
            return !InstanceDatabases.hasOtherMembers(DatabaseWiring.options(settings));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CertificateRenewal startHttps(UpSettings settings, Secrets secrets)
            throws IOException, InterruptedException {
        if (!settings.https().isEnabled() || !settings.roles().runs(ServiceRole.GATEWAY)) {
            return Optional::empty;
        }
        CertificateRenewer renewer = components.add(
                "certificate",
                new CertificateRenewer(
                        settings.https().source().orElseThrow(),
                        ServedCertificate.in(folder),
                        new AcmeAccountKey(secrets::cluster),
                        InstantSource.system(),
                        new SecureRandom()));
        renewer.start(progress::print);
        return renewer::failure;
    }

    /**
     * Opens the port of the console, whose first connection starts it, and returns its address. Everything else works
     * without the console, so a failure is only logged.
     *
     * @param firstSignIn the address then contains a link that signs in once with this access key
     */
    private Optional<String> startConsole(
            UpSettings settings,
            Secrets secrets,
            ConsoleMetrics metrics,
            Optional<InitialTenantCreator.InitialAccessKey> firstSignIn) {
        Optional<String> url = settings.consoleUrl();
        if (url.isEmpty()) {
            return url;
        }
        ServiceSettingsCheck.invalidForConsole(settings).forEach(invalid -> {
            LOG.error("The console will not start: {}", invalid.getMessage());
            progress.print("WARNING: the console will not start: " + invalid.getMessage());
        });
        Optional<Link> link = firstSignIn.map(
                key -> Link.create(Credentials.of(key.id(), key.secret()), new SecureRandom(), Instant.now()));
        SelfLauncher launcher = new SelfLauncher(StandaloneApplication.class);
        try {
            ConsoleProcessSupervisor console =
                    ConsoleProcessSupervisor.start(settings, secrets, launcher, metrics, link);
            consoleProcess = Optional.of(components.add("console", console));
            console.follow(settings, secrets);
            return Optional.of(url.get() + link.map(Link::path).orElse(""));
        } catch (IOException e) {
            LOG.error("The port of the console cannot be opened: {}: {}", url.get(), FailureMessage.of(e));
            return Optional.empty();
        }
    }

    private void showEncryptionKey(Secrets secrets, boolean showSecret) throws IOException {
        String variable = InstanceVariables.SECRET_ENCRYPTION_KEY;
        boolean configured = requestedSettings.secrets().values().containsKey(variable);
        String value = showSecret ? "=" + secrets.encryptionKey() : ", which is in " + folder.secrets();
        out.printf("""

                Keep this key away from this machine, for example in a password manager. If the disk of the
                data folder dies, `anvil recover` needs it to rebuild the store from the drives:

                  %s%s
                """, variable, configured ? ", which you have set" : value);
        if (showSecret) {
            Files.createFile(folder.keyShown());
        }
    }

    private void requireUnusedDrives() {
        new DriveFolders(folder, requestedSettings.drives().folders()).requireUnused();
    }

    private static HostPort withLocalHost(UpSettings settings, HostPort address) {
        return new HostPort(settings.localHost(address), address.port());
    }

    private static void reportCrash(String exitCode, HeapDumps dumps) {
        LOG.error(
                "The previous process crashed; this process replaces it. Exit code {}{}; newest heap dump: {}",
                exitCode,
                CRASHES.getOrDefault(exitCode, ""),
                dumps.newest().map(Path::toString).orElse("none"));
    }

    /** PostgreSQL starts at the same time as the services that do not need it. */
    private CompletableFuture<InstanceDatabases> startDatabases(
            UpSettings settings, Secrets secrets, NodeNetwork network) {
        CompletableFuture<InstanceDatabases> started = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("databases").start(() -> {
            try {
                started.complete(components.add(
                        "PostgreSQL",
                        DatabaseWiring.start(
                                settings,
                                secrets,
                                network,
                                progress,
                                this::requireUnusedDrives,
                                this::updateReadyFiles)));
            } catch (Throwable e) {
                // The metadata service waits for the result, whatever it is.
                started.completeExceptionally(e);
            }
        });
        return started;
    }

    private static Optional<InitialTenantCreator.InitialAccessKey> runFirstStart(
            UpSettings settings, ServiceLauncher services) throws InterruptedException {
        if (services.metadata().isEmpty()) {
            return Optional.empty();
        }
        ManagedChannel channel = services.channels().open(services.metadata());
        try {
            List<HostPort> remote = settings.roles().metadata();
            List<HostPort> shown = remote.isEmpty() ? services.metadata() : remote;
            return runFirstStart(new InitialTenantCreator(channel), settings, shown);
        } finally {
            channel.shutdownNow();
        }
    }

    /** The metadata service may run on another node that has not started yet. */
    private static Optional<InitialTenantCreator.InitialAccessKey> runFirstStart(
            InitialTenantCreator creator, UpSettings settings, List<HostPort> metadata) throws InterruptedException {
        StartupWaitLog wait = new StartupWaitLog("the metadata service at " + metadata, InstantSource.system());
        try {
            return wait.await(
                    () -> creator.runUnlessDeleted(settings.region()),
                    failure -> failure instanceof StatusRuntimeException e
                            && UNREACHABLE.contains(e.getStatus().getCode()),
                    FailureMessage::of);
        } catch (StatusRuntimeException e) {
            if (Thread.interrupted()) {
                throw (InterruptedException) new InterruptedException().initCause(e);
            }
            throw e;
        }
    }

    private final class SecretCopies implements NodeSecrets.Copies {
        private final UpSettings settings;
        private final Secrets secrets;
        private final ServiceLauncher services;
        private final InstanceDatabases databases;

        SecretCopies(UpSettings settings, Secrets secrets, ServiceLauncher services, InstanceDatabases databases) {
            this.settings = settings;
            this.secrets = secrets;
            this.services = services;
            this.databases = databases;
        }

        @Override
        public void updateSecrets() throws IOException, InterruptedException {
            updateReadyFiles();
            consoleProcess.ifPresent(console -> console.follow(settings, secrets));
            databases.recordSecrets();
        }

        @Override
        public synchronized void updateAdminKey() {
            if (services.metadata().isEmpty()) {
                return;
            }
            ManagedChannel channel = services.channels().open(services.metadata());
            try {
                Optional<InitialTenantCreator.InitialAccessKey> key = new InitialTenantCreator(channel).findAccessKey();
                services.adminKeyWatcher()
                        .watch(key.map(InitialTenantCreator.InitialAccessKey::id)
                                .orElse(""));
                setAccessKey(key);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private synchronized void setAccessKey(Optional<InitialTenantCreator.InitialAccessKey> key) {
        ReadyFiles before = readyFiles;
        if (before != null && !before.with(key).env().equals(before.env())) {
            try {
                before.with(key).write();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            readyFiles = before.with(key);
        }
    }

    private synchronized void setReadyFiles(ReadyFiles files) throws IOException {
        readyFiles = files;
        files.write();
    }

    private synchronized void updateReadyFiles() {
        try {
            if (readyFiles != null) {
                readyFiles.write();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void removeReadyFiles() throws IOException {
        readyFiles = null;
        Files.deleteIfExists(folder.pid());
        Files.deleteIfExists(folder.env());
        Files.deleteIfExists(folder.services());
        Files.deleteIfExists(folder.startedSettings());
    }

    private void stop() {
        try {
            removeReadyFiles();
        } catch (IOException e) {
            out.println("anvil: cannot delete the files that mark a running instance in " + folder + ": "
                    + FailureMessage.of(e));
        }
        components.close(out);
    }

    /**
     * The started components, which are closed once and in reverse order. A component that is added after closing has
     * begun is closed at once.
     */
    private static final class StartedComponents {
        private record Component(String name, AutoCloseable closeable) {}

        private final Deque<Component> started = new ArrayDeque<>();
        private boolean stopping;

        synchronized <C extends AutoCloseable> C add(String name, C component) {
            if (stopping) {
                close(new Component(name, component), System.out);
                throw new IllegalStateException("anvil was stopped before it was ready");
            }
            started.push(new Component(name, component));
            return component;
        }

        synchronized void close(PrintStream out) {
            stopping = true;
            if (started.isEmpty()) {
                return;
            }
            out.println("anvil is stopping: running requests are completed first");
            while (!started.isEmpty()) {
                close(started.pop(), out);
            }
            out.println("anvil stopped");
        }

        /** A component that fails to close must not prevent the others from closing. */
        private static void close(Component component, PrintStream out) {
            try {
                component.closeable().close();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                out.println("anvil: " + component.name() + " did not stop cleanly: " + FailureMessage.of(e));
            }
        }
    }
}
