package dev.anvil.postgres.database;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.DatabaseNetwork;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.drive.NodeRecords;
import dev.anvil.postgres.drive.ReplicatedPostgres;
import dev.anvil.postgres.member.CatalogueNode;
import dev.anvil.postgres.member.CatalogueNodeStart;
import dev.anvil.postgres.member.CatalogueNodeStart.SinglePrimary;
import dev.anvil.postgres.member.MemberFolder;
import dev.anvil.postgres.member.MemberOptions;
import dev.anvil.postgres.member.rpc.CatalogueMovedException;
import dev.anvil.postgres.member.rpc.FailoverGrpcService;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.MemberPostgres;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.StandbyHealth;
import dev.anvil.runtime.database.PrimaryWait;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.setting.PostgresUrl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The databases of an instance: those in the variables, else those in {@code databases.env}, else the included
 * PostgreSQL. While the last one runs, this class follows a {@link DatabaseMove}.
 */
public final class InstanceDatabases implements PrimaryWait, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceDatabases.class);

    /** The included servers stay this long after a move, so that all nodes can read its commit. */
    private static final Duration STOP_DELAY = Duration.ofSeconds(3);

    /** The start chooses the state. Afterwards it changes only from {@link Included} to {@link Moved}. */
    private sealed interface State {
        DatabaseUrls urls();
    }

    /** The node uses the metadata services of other nodes. */
    private record Absent() implements State {
        @Override
        public DatabaseUrls urls() {
            return DatabaseUrls.NONE;
        }
    }

    /** The databases are on a server of the operator. */
    private record External(DatabaseUrls urls) implements State {}

    private sealed interface Included extends State {
        MoveWatcher watcher();
    }

    /** The included server runs on a machine without a network. */
    private record Local(DatabaseUrls urls, MoveWatcher watcher) implements Included {}

    /** The included PostgreSQL is shared with other nodes, or will be when they join. */
    private record Shared(DatabaseUrls urls, MoveWatcher watcher, CatalogueNode node) implements Included {}

    /** The databases have become external during this run. The former servers may not have stopped yet. */
    private record Moved(DatabaseUrls urls, Included former) implements State {}

    private final DatabaseOptions options;
    private final DatabaseSecrets secrets;
    private final DataFolder folder;
    private final LocalCatalogue catalogue;
    private final RecoveryData recoveryData;
    private final NodeRecords nodeRecords;
    private final FailoverGrpcService service = new FailoverGrpcService();
    private final Runnable afterMove;
    private volatile State state = new Absent();

    private InstanceDatabases(
            DatabaseOptions options, DatabaseSecrets secrets, Consumer<String> progress, Runnable afterMove) {
        this.options = options;
        this.secrets = secrets;
        this.folder = options.folder();
        this.catalogue = new LocalCatalogue(folder);
        this.recoveryData = new RecoveryData(options, secrets, progress, this::recordNode);
        this.nodeRecords = new NodeRecords(options, secrets, StandbyHealth.SPIN_UP);
        this.afterMove = afterMove;
    }

    /**
     * @param requireUnusedDrives fails if no new catalogue may be created
     * @param afterMove called when the URLs have changed
     */
    public static InstanceDatabases start(
            DatabaseOptions options,
            DatabaseSecrets secrets,
            DatabaseNetwork network,
            Consumer<String> progress,
            Runnable requireUnusedDrives,
            Runnable afterMove)
            throws IOException, InterruptedException {
        InstanceDatabases databases = new InstanceDatabases(options, secrets, progress, afterMove);
        try {
            databases.state = databases.open(network, progress, requireUnusedDrives);
            databases.included().ifPresent(included -> included.watcher().start());
        } catch (CatalogueMovedException e) {
            databases.switchTo(e.urls());
        } catch (IOException | InterruptedException | RuntimeException e) {
            // Interrupted I/O leaves the flag set, which would end the wait for the servers.
            boolean _ = Thread.interrupted();
            try (databases) {
                throw e;
            }
        }
        return databases;
    }

    private State open(DatabaseNetwork network, Consumer<String> progress, Runnable requireUnusedDrives)
            throws IOException, InterruptedException {
        Optional<DatabaseUrls> variables = options.configured();
        if (!options.runsMetadata()) {
            return variables.isPresent() ? new External(variables.get()) : new Absent();
        }
        if (variables.isPresent() && !areIncluded(variables.get(), options, secrets.postgresPassword())) {
            if (Files.notExists(folder.databases()) && catalogue.isShared()) {
                throw new CommandFailure("this node shares the included PostgreSQL with other nodes: unset"
                        + " GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL, and use `anvil admin database move`. If no"
                        + " node uses that catalogue any more, move " + folder.postgres() + " away");
            }
            progress.accept("using the databases in GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL");
            return new External(variables.get());
        }
        if (!Files.notExists(folder.databases())) {
            progress.accept("using the databases in " + folder.databases());
            DatabaseUrls urls = DatabaseUrls.read(folder.databases()).orElseThrow();
            options.settings().rememberExternalDatabases();
            service.reportMove(urls);
            network.serve(service, FailoverGrpcService.STATUS_METHOD, FailoverGrpcService.TUNNEL_METHOD);
            // The instance may have been killed before it had stopped the included server.
            MemberPostgres.killAny(new PostgresFolder(folder.postgres()));
            return new External(urls);
        }
        return network.address().isPresent() ? startShared(network, requireUnusedDrives) : startLocal();
    }

    private Local startLocal() throws IOException, InterruptedException {
        if (hasOtherMembers(options)) {
            throw new CommandFailure("this node shares the catalogue with other nodes, so it needs --network");
        }
        catalogue.requireNoOtherDatabases(options.settings());
        DatabaseUrls urls = recoveryData.startServer().urls();
        return new Local(urls, new MoveWatcher(urls, options.nodeName(), Optional::empty, this::switchTo));
    }

    private Shared startShared(DatabaseNetwork network, Runnable requireUnusedDrives)
            throws IOException, InterruptedException {
        if (catalogue.isShared()) {
            // The process may have ended after the third node joined, and before the drives were told.
            ReplicatedPostgres.withdraw(options, secrets);
        }
        MemberOptions member = new MemberOptions(options, network.address().orElseThrow(), network.channels());
        network.serve(service, FailoverGrpcService.STATUS_METHOD, FailoverGrpcService.TUNNEL_METHOD);
        CatalogueNodeStart.SingleStart single = new CatalogueNodeStart.SingleStart() {
            @Override
            public SinglePrimary run() throws IOException, InterruptedException {
                catalogue.requireNoOtherDatabases(options.settings());
                if (!options.seeds().isEmpty() && !catalogue.exists()) {
                    requireUnusedDrives.run();
                }
                return recoveryData.startSingleMember(member.address());
            }

            @Override
            public void claimDrives() throws IOException {
                recoveryData.claimDrives();
            }
        };
        CatalogueNode node = new CatalogueNodeStart(member, service).start(secrets, single);
        return new Shared(
                node.urls(), new MoveWatcher(node.urls(), options.nodeName(), node::findMove, this::switchTo), node);
    }

    /** Returns whether other nodes have the catalogue that this one uses, or may have it. */
    public static boolean hasOtherMembers(DatabaseOptions options) throws IOException {
        return new MemberFolder(options.folder())
                .read()
                .map(saved -> !saved.isSingle())
                .orElse(!options.seeds().isEmpty());
    }

    /** See {@link CatalogueNode#awaitCallers}. */
    public void awaitCallers() throws InterruptedException {
        if (state instanceof Shared shared) {
            shared.node().awaitCallers();
        }
    }

    /** See {@link CatalogueNode#completeStart}. */
    public void awaitMembers(Supplier<ClusterView> view) throws InterruptedException {
        if (state instanceof Shared shared) {
            shared.node().watch(view);
            shared.node().completeStart();
        }
    }

    /** See {@link CatalogueNode#hasCaughtUp}. */
    public boolean hasCaughtUp() {
        return !(state instanceof Shared shared) || shared.node().hasCaughtUp();
    }

    /** See {@link CatalogueNode#handOver}. */
    public void handOver() throws InterruptedException {
        if (state instanceof Shared shared) {
            shared.node().handOver();
        }
    }

    /** Returns 0 if this node takes no part in an included catalogue of a cluster. */
    public int memberCount() {
        return state instanceof Shared shared ? shared.node().roster().members().size() : 0;
    }

    @Override
    public int awaitPrimary() throws SQLException {
        return state instanceof Shared shared ? shared.node().awaitPrimary() : NOT_ELECTED;
    }

    /** Called when the services run. Returns whether the drives have copies of the catalogue. */
    public boolean completeStart() throws IOException, InterruptedException {
        return recoveryData.completeStart(state instanceof Shared);
    }

    /** Returns when the recovery data on the drives has the present secrets. */
    public void recordSecrets() throws IOException, InterruptedException {
        recoveryData.recordSecrets();
    }

    private Duration recordNode() throws InterruptedException {
        return switch (state) {
            case Shared shared -> updateNodeRecords(shared.node().isReplicated());
            // A node that has given up the role metadata may still have the only catalogue, with copies on its drives.
            case Absent _ -> catalogue.exists() ? Duration.ZERO : updateNodeRecords(false);
            case Local _, External _, Moved _ -> Duration.ZERO;
        };
    }

    private Duration updateNodeRecords(boolean deleteCopies) throws InterruptedException {
        try {
            if (deleteCopies) {
                nodeRecords.updateAndDeleteCopies();
            } else {
                nodeRecords.update();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return NodeRecords.INTERVAL;
    }

    /** Returns whether a start with these options would create empty databases in the included PostgreSQL. */
    public static boolean wouldBeCreated(DatabaseOptions options) throws IOException {
        Optional<DatabaseUrls> variables = options.configured();
        return options.runsMetadata()
                && Files.notExists(options.folder().databases())
                && (variables.isEmpty() || wereIncluded(variables.get(), options.folder()))
                && !options.settings().hasExternalDatabases()
                && !options.settings().hasJoined()
                && !hasOtherMembers(options)
                && !new LocalCatalogue(options.folder()).exists();
    }

    /** Returns whether the URLs are from the node.env of this folder, of which any part may be lost. */
    private static boolean wereIncluded(DatabaseUrls urls, DataFolder folder) throws IOException {
        return new LocalCatalogue(folder).hasAddress(urls)
                || (EmbeddedPostgres.looksIncluded(urls)
                        && (Files.notExists(folder.secrets())
                                || EnvFile.read(folder.secrets())
                                        .get(DatabaseSecrets.PASSWORD)
                                        .filter(urls.global()::contains)
                                        .isPresent()));
    }

    /** A shell can still have the variables of an earlier node.env, also after the old data was deleted. */
    private static boolean areIncluded(DatabaseUrls urls, DatabaseOptions options, String password) throws IOException {
        DataFolder folder = options.folder();
        return Files.exists(folder.databases())
                ? PostgresUrl.parse("GLOBAL_DATABASE_URL", urls.global())
                        .password()
                        .equals(password)
                : EmbeddedPostgres.isOwn(folder.postgres(), password, urls)
                        || (EmbeddedPostgres.looksIncluded(urls) && hasOtherMembers(options));
    }

    /** Is repeated after a failure. */
    private void switchTo(DatabaseUrls moved) throws IOException, InterruptedException {
        new EnvFile(moved.variables()).write(folder.databases());
        state = included().<State>map(former -> new Moved(moved, former)).orElse(new External(moved));
        options.settings().rememberExternalDatabases();
        LOG.info("The databases have moved; the included PostgreSQL stops: {}", folder.databases());
        afterMove.run();
        if (state instanceof Moved(DatabaseUrls _, Shared _)) {
            Thread.sleep(STOP_DELAY);
        }
        service.reportMove(moved);
        stopIncluded();
        ReplicatedPostgres.withdraw(options, secrets);
    }

    /** Returns the current URLs, or {@link DatabaseUrls#NONE}. */
    public DatabaseUrls urls() {
        return state.urls();
    }

    /** Returns the URLs unless they are those of the included server, which other machines cannot reach. */
    public Optional<DatabaseUrls> external() {
        return switch (state) {
            case External _, Moved _ -> Optional.of(urls());
            case Absent _, Included _ -> Optional.empty();
        };
    }

    /** Returns what this process has started, also after a move. */
    private Optional<Included> included() {
        return switch (state) {
            case Included included -> Optional.of(included);
            case Moved moved -> Optional.of(moved.former());
            case Absent _, External _ -> Optional.empty();
        };
    }

    @Override
    public void close() throws IOException, InterruptedException {
        included().ifPresent(included -> included.watcher().close());
        stopIncluded();
    }

    private synchronized void stopIncluded() throws IOException, InterruptedException {
        if (included().orElse(null) instanceof Shared shared) {
            shared.node().close();
        }
        recoveryData.close();
    }
}
