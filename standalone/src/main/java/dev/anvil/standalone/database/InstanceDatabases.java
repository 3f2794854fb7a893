package dev.anvil.standalone.database;

import dev.anvil.client.ClientFailure;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.metadata.database.MovedDatabaseUrls;
import dev.anvil.metadata.database.PrimaryWait;
import dev.anvil.metadata.database.Schema;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.standalone.member.CatalogueNode;
import dev.anvil.standalone.member.CatalogueNodeStart;
import dev.anvil.standalone.member.MemberFolder;
import dev.anvil.standalone.member.MemberOptions;
import dev.anvil.standalone.member.SinglePrimary;
import dev.anvil.standalone.member.rpc.CatalogueMovedException;
import dev.anvil.standalone.member.rpc.FailoverGrpcService;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.postgres.EmbeddedPostgres;
import dev.anvil.standalone.postgres.MemberPostgres;
import dev.anvil.standalone.postgres.PostgresFolder;
import dev.anvil.standalone.setting.DatabaseUrls;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.SettingsFile;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.standalone.standby.LocalServer;
import dev.anvil.standalone.standby.NodeRecords;
import dev.anvil.standalone.standby.ReplicatedPostgres;
import dev.anvil.standalone.standby.RestoreMarker;
import dev.anvil.standalone.standby.StandbyOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The databases of an instance: those in the variables, else those in {@code databases.env}, else the included
 * PostgreSQL. While the last one runs, this class follows a {@link DatabaseMove}.
 */
public final class InstanceDatabases implements MovedDatabaseUrls, PrimaryWait, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceDatabases.class);

    /** In {@code settings.env}, so that the loss of {@code databases.env} is noticed. */
    private static final String EXTERNAL = "ANVIL_EXTERNAL_DATABASES";

    /** In {@code settings.env} of a node that has joined a cluster. */
    private static final String JOINED = "BOOTSTRAP_ADDRS";

    /** The included servers stay this long after a move, so that all nodes can read its commit. */
    private static final Duration STOP_DELAY = Duration.ofSeconds(3);

    private final DataFolder folder;
    private final StandbyOptions standbys;
    private final FailoverGrpcService service = new FailoverGrpcService();
    private final Runnable afterMove;
    private final BackgroundTask nodeRecords = new BackgroundTask("node-records", this::recordNode);
    private volatile Optional<MoveWatcher> moveWatcher = Optional.empty();

    /** Guards the next two fields, so that only the records of a member or those of a single server are written. */
    private final Object drivesLock = new Object();

    private boolean drivesClaimed;
    private boolean servicesRun;

    /** Null if the included server does not run. */
    private volatile @Nullable ReplicatedPostgres included;

    /** Present if the included PostgreSQL is shared with other nodes. */
    private volatile Optional<CatalogueNode> node = Optional.empty();

    /** Null if the instance has no databases on another server. */
    private volatile @Nullable DatabaseUrls external;

    private InstanceDatabases(StandbyOptions standbys, Runnable afterMove) {
        this.standbys = standbys;
        this.folder = standbys.folder();
        this.afterMove = afterMove;
    }

    /**
     * @param requireUnusedDrives fails if no new catalogue may be created
     * @param afterMove called when the URLs have changed
     */
    public static InstanceDatabases start(
            UpSettings settings,
            Secrets secrets,
            NodeNetwork network,
            StartupProgress progress,
            Runnable requireUnusedDrives,
            Runnable afterMove)
            throws IOException, InterruptedException {
        DataFolder folder = settings.folder();
        InstanceDatabases databases = new InstanceDatabases(StandbyOptions.of(settings, secrets), afterMove);
        Optional<DatabaseUrls> variables = settings.databases();
        if (!settings.roles().runs(ServiceRole.METADATA)) {
            databases.external = variables.orElse(null);
        } else if (variables.isPresent() && !areIncluded(variables.get(), settings, secrets.postgresPassword())) {
            if (Files.notExists(folder.databases()) && new MemberFolder(folder).sharesCatalogue()) {
                throw new ClientFailure("this node shares the included PostgreSQL with other nodes: unset"
                        + " GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL, and use `anvil admin database move`. If no"
                        + " node uses that catalogue any more, move " + folder.postgres() + " away");
            }
            progress.print("using the databases in GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL");
            databases.external = variables.get();
        } else if (!Files.notExists(folder.databases())) {
            progress.print("using the databases in " + folder.databases());
            databases.useExternal(DatabaseUrls.read(folder.databases()).orElseThrow());
            databases.service.reportMove(databases.urls());
            network.server().add(databases.service);
            // The instance may have been killed before it had stopped the included server.
            MemberPostgres.killAny(new PostgresFolder(folder.postgres()));
        } else if (settings.network().isPresent()) {
            try {
                databases.startShared(settings, network, progress, requireUnusedDrives);
                databases.watchForMove();
            } catch (CatalogueMovedException e) {
                databases.switchTo(e.urls());
            }
        } else {
            if (hasOtherMembers(settings)) {
                throw new ClientFailure("this node shares the catalogue with other nodes, so it needs --network");
            }
            requireNoOtherDatabases(folder, settings.remembered());
            databases.startIncluded(progress);
            databases.watchForMove();
        }
        return databases;
    }

    private void startShared(
            UpSettings settings, NodeNetwork network, StartupProgress progress, Runnable requireUnusedDrives)
            throws IOException, InterruptedException {
        if (new MemberFolder(folder).sharesCatalogue()) {
            // The process may have ended after the third node joined, and before the drives were told.
            ReplicatedPostgres.withdraw(standbys);
        }
        MemberOptions options = new MemberOptions(
                folder,
                settings.nodeAddress().orElseThrow().toString(),
                standbys.nodeName(),
                settings.roles().catalogue().stream().map(HostPort::toString).toList(),
                standbys.environment(),
                network.channels());
        network.server().add(service);
        network.server().answerWithoutDelay(FailoverGrpcService.STATUS_METHOD);
        node = Optional.of(new CatalogueNodeStart(options, service)
                .start(standbys.secrets().postgresPassword(), new CatalogueNodeStart.SingleStart() {
                    @Override
                    public SinglePrimary run() throws IOException, InterruptedException {
                        requireNoOtherDatabases(folder, RememberedOptions.read(folder));
                        if (!options.seeds().isEmpty() && !EmbeddedPostgres.hasDatabases(folder.postgres())) {
                            requireUnusedDrives.run();
                        }
                        return startSingle(options.address(), progress);
                    }

                    @Override
                    public void claimDrives() throws IOException {
                        synchronized (drivesLock) {
                            drivesClaimed = true;
                            nodeRecords.stop();
                            RestoreMarker.writeForLastMember(folder);
                        }
                    }
                }));
        // At its first start, a node that joins has only now received the password of the cluster.
        standbys.secrets().usePostgresPassword(node.orElseThrow().password());
    }

    /** Runs during the start of the instance, or later if this node is the last member of the catalogue. */
    private SinglePrimary startSingle(String address, StartupProgress progress)
            throws IOException, InterruptedException {
        synchronized (drivesLock) {
            if (included == null) {
                startIncluded(progress);
            }
            ReplicatedPostgres server = Objects.requireNonNull(included);
            server.announce(address);
            if (servicesRun) {
                boolean _ = server.completeStart(progress);
            }
            return new IncludedPrimary(server);
        }
    }

    private final class IncludedPrimary implements SinglePrimary {
        private final ReplicatedPostgres server;

        IncludedPrimary(ReplicatedPostgres server) {
            this.server = server;
        }

        @Override
        public LocalServer address() {
            return server.primary();
        }

        @Override
        public void retire() throws IOException, InterruptedException {
            server.close();
            included = null;
            ReplicatedPostgres.withdraw(standbys);
            nodeRecords.start();
        }
    }

    /** Returns whether other nodes have the catalogue that this one uses, or may have it. */
    public static boolean hasOtherMembers(UpSettings settings) throws IOException {
        return new MemberFolder(settings.folder())
                .read()
                .map(saved -> !saved.isSingle())
                .orElse(!settings.roles().catalogue().isEmpty());
    }

    /** See {@link CatalogueNode#completeStart}. */
    public void awaitMembers(Supplier<ClusterView> view) throws InterruptedException {
        if (node.isPresent() && external == null) {
            node.get().watch(view);
            node.get().completeStart();
        }
    }

    /** See {@link CatalogueNode#handOver}. */
    public void handOver() throws InterruptedException {
        if (node.isPresent() && external == null) {
            node.get().handOver();
        }
    }

    /** Returns 0 if this node takes no part in an included catalogue of a cluster. */
    public int memberCount() {
        return node.isPresent() && external == null
                ? node.get().roster().members().size()
                : 0;
    }

    @Override
    public int awaitPrimary() throws SQLException {
        return node.isPresent() && external == null ? node.get().awaitPrimary() : 0;
    }

    /** Called when the services run. Returns whether the drives have copies of the catalogue. */
    public boolean completeStart(StartupProgress progress) throws IOException, InterruptedException {
        synchronized (drivesLock) {
            servicesRun = true;
            ReplicatedPostgres server = included;
            if (server == null && !drivesClaimed) {
                ReplicatedPostgres.withdraw(standbys);
                if (node.isPresent() || RememberedOptions.read(folder).values().containsKey(JOINED)) {
                    nodeRecords.start();
                }
            }
            return server != null && server.completeStart(progress);
        }
    }

    /** Returns when the recovery data on the drives has the present secrets. */
    public void recordSecrets() throws IOException, InterruptedException {
        synchronized (drivesLock) {
            ReplicatedPostgres server = included;
            if (server != null) {
                server.awaitRecord();
            } else if (drivesClaimed && !nodeRecords.isRunning()) {
                throw new IOException("this node is taking over the catalogue, and cannot write its recovery data yet");
            } else if (nodeRecords.isRunning()) {
                Duration _ = recordNode();
            }
        }
    }

    private Duration recordNode() {
        if (external != null || (node.isEmpty() && EmbeddedPostgres.hasDatabases(folder.postgres()))) {
            return Duration.ZERO;
        }
        try {
            NodeRecords.update(
                    standbys, node.filter(CatalogueNode::isReplicated).isPresent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return NodeRecords.INTERVAL;
    }

    /** Returns whether a start with these settings would create empty databases in the included PostgreSQL. */
    public static boolean wouldBeCreated(UpSettings settings) throws IOException {
        Path postgres = settings.folder().postgres();
        Optional<DatabaseUrls> variables = settings.databases();
        return settings.roles().runs(ServiceRole.METADATA)
                && Files.notExists(settings.folder().databases())
                && (variables.isEmpty() || wereIncluded(variables.get(), settings.folder()))
                && !settings.remembered().values().containsKey(EXTERNAL)
                && !settings.remembered().values().containsKey(JOINED)
                && !hasOtherMembers(settings)
                && !EmbeddedPostgres.hasDatabases(postgres);
    }

    /** Returns whether the URLs are from the anvil.env of this folder, of which any part may be lost. */
    private static boolean wereIncluded(DatabaseUrls urls, DataFolder folder) throws IOException {
        return EmbeddedPostgres.hasAddress(folder.postgres(), urls)
                || (EmbeddedPostgres.looksIncluded(urls)
                        && (Files.notExists(folder.secrets())
                                || EnvFile.read(folder.secrets())
                                        .get(Secrets.POSTGRES_PASSWORD)
                                        .filter(urls.global()::contains)
                                        .isPresent()));
    }

    /** A shell can still have the variables of an earlier anvil.env, also after the old data was deleted. */
    private static boolean areIncluded(DatabaseUrls urls, UpSettings settings, String password) throws IOException {
        DataFolder folder = settings.folder();
        return Files.exists(folder.databases())
                ? PostgresUrl.parse("GLOBAL_DATABASE_URL", urls.global())
                        .password()
                        .equals(password)
                : EmbeddedPostgres.isOwn(folder.postgres(), password, urls)
                        || (EmbeddedPostgres.looksIncluded(urls) && hasOtherMembers(settings));
    }

    /** A second, empty catalogue would contain none of the objects. */
    public static void requireNoOtherDatabases(DataFolder folder, RememberedOptions remembered) {
        if (remembered.values().containsKey(EXTERNAL)) {
            throw new ClientFailure(folder.databases() + " is missing, but the databases of this node are on another"
                    + " server: restore the file, or set GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL");
        }
        if (remembered.values().containsKey(JOINED)
                && remembered
                        .values()
                        .getOrDefault(RememberedOptions.CATALOGUE, "")
                        .isBlank()) {
            throw new ClientFailure("this node has joined a cluster, so the role metadata needs the databases of that"
                    + " cluster: copy databases.env of another node to " + folder
                    + ", or give --roles without metadata");
        }
    }

    private void startIncluded(StartupProgress progress) throws IOException, InterruptedException {
        included = ReplicatedPostgres.start(standbys, progress);
    }

    private void watchForMove() {
        moveWatcher = Optional.of(new MoveWatcher(
                urls(), standbys.nodeName(), () -> node.flatMap(CatalogueNode::findMove), this::switchTo));
    }

    private void switchTo(DatabaseUrls moved) throws IOException, InterruptedException {
        new EnvFile(moved.variables()).write(folder.databases());
        useExternal(moved);
        LOG.info("The databases have moved; the included PostgreSQL stops: {}", folder.databases());
        afterMove.run();
        if (node.isPresent()) {
            Thread.sleep(STOP_DELAY);
        }
        service.reportMove(moved);
        stopIncluded();
        ReplicatedPostgres.withdraw(standbys);
    }

    private void useExternal(DatabaseUrls urls) throws IOException {
        external = urls;
        SettingsFile.update(folder, file -> file.with(EXTERNAL, "true"));
    }

    /** Returns the current URLs, or {@link DatabaseUrls#NONE}. */
    public DatabaseUrls urls() {
        ReplicatedPostgres server = included;
        return external()
                .or(() -> node.map(CatalogueNode::urls))
                .orElse(server == null ? DatabaseUrls.NONE : server.urls());
    }

    /** Returns the URLs unless they are those of the included server, which other machines cannot reach. */
    public Optional<DatabaseUrls> external() {
        return Optional.ofNullable(external);
    }

    @Override
    public Optional<String> of(Schema schema) {
        return external().map(urls -> urls.of(schema));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        moveWatcher.ifPresent(MoveWatcher::close);
        stopIncluded();
    }

    private synchronized void stopIncluded() throws IOException, InterruptedException {
        if (node.isPresent()) {
            node.get().close();
        }
        nodeRecords.stop();
        ReplicatedPostgres server = included;
        if (server != null) {
            server.close();
            included = null;
        }
    }
}
