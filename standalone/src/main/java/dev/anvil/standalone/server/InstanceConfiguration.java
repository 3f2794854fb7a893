package dev.anvil.standalone.server;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.ServiceAddresses;
import dev.anvil.postgres.database.InstanceDatabases;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.memory.ElasticHeap;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.CertificateRenewal;
import dev.anvil.standalone.backup.BackupSchedule;
import dev.anvil.standalone.database.DatabaseWiring;
import dev.anvil.standalone.https.CertificateRenewer;
import dev.anvil.standalone.https.ServedCertificate;
import dev.anvil.standalone.lifecycle.InstancePart;
import dev.anvil.standalone.lifecycle.InstancePart.Step;
import dev.anvil.standalone.lifecycle.StartPhase;
import dev.anvil.standalone.meter.ConsoleMetrics;
import dev.anvil.standalone.node.AcmeAccountKey;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.output.InstanceLogFile;
import dev.anvil.standalone.output.OutputFileRotation;
import dev.anvil.standalone.output.ReadyMessage;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.peer.InitialTenantCreator.InitialAccessKey;
import dev.anvil.standalone.process.HangWatchdogScript;
import dev.anvil.standalone.rotation.AdminKeyWatcher;
import dev.anvil.standalone.rotation.NodeSecrets;
import dev.anvil.standalone.rotation.rpc.RotationGrpcService;
import dev.anvil.standalone.service.RunningServices;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The parts of an instance besides its databases and services, in the order of their start, and its tasks. */
@Configuration(proxyBeanMethods = false)
final class InstanceConfiguration {
    /** The context does not scan, so a class with beans must be listed here. */
    static final List<Class<?>> COMPONENTS = List.of(
            InstanceConfiguration.class,
            StoreSetup.class,
            NodeConsole.class,
            SecretCopies.class,
            RotationGrpcService.class,
            AdminKeyWatcher.class,
            ConsoleMetrics.class);

    private final UpSettings settings;
    private final Secrets secrets;
    private final InstanceLaunch launch;
    private final RunningServices services;
    private final StartupProgress progress;
    private final DataFolder folder;

    InstanceConfiguration(
            UpSettings settings,
            Secrets secrets,
            InstanceLaunch launch,
            RunningServices services,
            StartupProgress progress) {
        this.settings = settings;
        this.secrets = secrets;
        this.launch = launch;
        this.services = services;
        this.progress = progress;
        this.folder = settings.folder();
    }

    @Bean
    InstancePart<Step> nodePort(NodeNetwork network) {
        return InstancePart.step(StartPhase.NODE_PORT, "port for other nodes", () -> network.listen(settings));
    }

    @Bean
    InstancePart<CertificateRenewal> certificate() {
        return new InstancePart<CertificateRenewal>(StartPhase.CERTIFICATE, "certificate", () -> {
            if (!settings.https().isEnabled() || !settings.roles().runs(ServiceRole.GATEWAY)) {
                return Optional::empty;
            }
            CertificateRenewer renewer = new CertificateRenewer(
                    settings.https().source().orElseThrow(),
                    ServedCertificate.in(folder),
                    new AcmeAccountKey(secrets::cluster),
                    InstantSource.system(),
                    new SecureRandom());
            renewer.start(progress::print);
            return renewer;
        });
    }

    @Bean
    InstancePart<AutoCloseable> handover(InstancePart<InstanceDatabases> databases) {
        return new InstancePart<AutoCloseable>(
                StartPhase.HANDOVER, "handover of the catalogue", () -> databases.await()::handOver);
    }

    @Bean
    InstancePart<StoreSetup.Result> store(StoreSetup setup, InstancePart<InstanceDatabases> databases) {
        return new InstancePart<>(StartPhase.STORE_SETUP, "setup of the store", () -> setup.run(databases.await()));
    }

    @Bean
    InstancePart<Step> readiness(
            InstancePart<StoreSetup.Result> store,
            InstancePart<InstanceDatabases> databases,
            ReadyFiles readyFiles,
            RotationGrpcService rotations,
            SecretCopies copies,
            AdminKeyWatcher adminKeyWatcher) {
        return InstancePart.step(StartPhase.READY_FILES, "files of a ready instance", () -> {
            Optional<InitialAccessKey> accessKey = store.await().accessKey();
            rotations.serve(new NodeSecrets(services.hostId(), folder, secrets, copies));
            EnvFile addresses = new ServiceAddresses(services.addresses()).toFile();
            readyFiles.publish(
                    new ReadyFiles.Content(settings, secrets, databases.await()::urls, accessKey, addresses));
            accessKey.ifPresent(key -> adminKeyWatcher.watch(key.id()));
            progress.print("ready");
        });
    }

    @Bean
    InstancePart<AutoCloseable> watchdog() {
        return new InstancePart<>(StartPhase.WATCHDOG, "liveness check", () -> {
            HostPort management = withLocalHost(settings.management());
            HostPort s3 = settings.roles().runs(ServiceRole.GATEWAY) ? withLocalHost(settings.plainS3()) : management;
            // In a terminal, people stop and continue it with Ctrl-Z and `fg`.
            return HangWatchdogScript.start(management, s3, folder.dumps(), launch.detached());
        });
    }

    @Bean
    InstancePart<AutoCloseable> consolePort(NodeConsole console, InstancePart<StoreSetup.Result> store) {
        return new InstancePart<>(
                StartPhase.CONSOLE, "console", () -> console.open(store.await().accessKey()));
    }

    @Bean
    InstancePart<Step> readyMessage(InstancePart<StoreSetup.Result> store, NodeConsole console, InstanceLogFile log) {
        return InstancePart.step(StartPhase.READY_MESSAGE, "ready message", () -> {
            Optional<InitialAccessKey> key = store.await().accessKey();
            boolean showSecret = launch.showsSecret(key);
            if (store.await().hasCopies() && Files.notExists(folder.keyShown())) {
                showEncryptionKey(showSecret);
            }
            new ReadyMessage(
                            settings,
                            key,
                            showSecret,
                            launch.showsLink(key),
                            launch.dataOption(),
                            console.address(),
                            services.redundancy())
                    .print(System.out, launch.verbose());
            if (!launch.detached()) {
                log.showOnTerminal();
            }
        });
    }

    @Bean
    BackgroundTask outputFileRotation() {
        return OutputFileRotation.task(folder.console(), folder.postgres().resolve("postgres.log"), folder.standbyLog())
                .inPhase(StartPhase.FILE_LIMITS);
    }

    @Bean
    BackgroundTask adminKeyRefresh(AdminKeyWatcher watcher, SecretCopies copies) {
        return watcher.task(copies::updateAdminKey);
    }

    @Bean
    BackgroundTask backups() {
        return BackupSchedule.task(settings, services);
    }

    @Bean
    BackgroundTask elasticHeap(MemoryBudget memory) {
        return ElasticHeap.ofThisProcess(memory::emptyPools, this::mayPause)
                .map(heap -> BackgroundTask.every(ElasticHeap.INTERVAL, "elastic-heap", heap::adjust))
                .orElseGet(() -> BackgroundTask.off("elastic-heap"));
    }

    /** A member of a replicated catalogue could lose its lease during a full collection. */
    private boolean mayPause() {
        try {
            return !InstanceDatabases.hasOtherMembers(DatabaseWiring.options(settings));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void showEncryptionKey(boolean showSecret) throws IOException {
        String variable = InstanceVariables.SECRET_ENCRYPTION_KEY;
        boolean configured = settings.secrets().values().containsKey(variable);
        String value = showSecret ? "=" + secrets.encryptionKey() : ", which is in " + folder.secrets();
        System.out.printf("""

                Keep this key away from this machine, for example in a password manager. If the disk of the
                data folder dies, `anvil recover` needs it to rebuild the store from the drives:

                  %s%s
                """, variable, configured ? ", which you have set" : value);
        if (showSecret) {
            Files.createFile(folder.keyShown());
        }
    }

    private HostPort withLocalHost(HostPort address) {
        return new HostPort(settings.localHost(address), address.port());
    }
}
