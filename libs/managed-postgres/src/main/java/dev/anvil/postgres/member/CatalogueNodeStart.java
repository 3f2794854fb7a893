package dev.anvil.postgres.member;

import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.failover.Roster;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.member.rpc.CatalogueMovedException;
import dev.anvil.postgres.member.rpc.Enrolment;
import dev.anvil.postgres.member.rpc.FailoverClient;
import dev.anvil.postgres.member.rpc.FailoverGrpcService;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.MemberPostgres;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.runtime.log.StartupWaitLog;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out whether a node has the only catalogue, is one of its members, or has to ask other nodes for it. */
public final class CatalogueNodeStart {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    /** The server of a cluster with fewer than three nodes, which has its standbys on the drives. */
    public interface SinglePrimary {
        LocalServer address();

        /** Stops the server and its standbys for good, and tells the drives that their copies are no longer current. */
        void retire() throws IOException, InterruptedException;
    }

    /** Starts the included PostgreSQL as on a single machine. */
    public interface SingleStart {
        SinglePrimary run() throws IOException, InterruptedException;

        /** Lets the next start replace the records on the drives, which say that the catalogue is on other nodes. */
        default void claimDrives() throws IOException {}
    }

    private final MemberOptions options;
    private final MemberFolder folder;
    private final FailoverGrpcService service;

    public CatalogueNodeStart(MemberOptions options, FailoverGrpcService service) {
        this.options = options;
        this.folder = new MemberFolder(options.folder());
        this.service = service;
    }

    /** Does not wait for a primary. */
    public CatalogueNode start(DatabaseSecrets secrets, SingleStart single) throws IOException, InterruptedException {
        String password = secrets.postgresPassword();
        Optional<MemberFolder.Saved> saved = folder.read();
        Optional<Enrolment> enrolment = saved.isEmpty() ? enrol() : Optional.empty();
        CatalogueNode node;
        if (enrolment.isPresent()) {
            requireOtherMember(enrolment.get().roster());
            secrets.adoptPostgresPassword(options.folder(), enrolment.get().password());
            node = new CatalogueNode(
                    options,
                    save(MemberFolder.newId(), enrolment.get().roster()),
                    enrolment.get().password(),
                    Optional.empty(),
                    single);
        } else if (saved.isPresent() && !saved.get().isSingle()) {
            node = new CatalogueNode(options, saved.get(), password, Optional.empty(), single);
        } else {
            if (saved.isPresent() && saved.get().roster().wasDissolved()) {
                endMembership(options, single);
            }
            // A store that has only run without a network has databases, but no roster.
            boolean hasRun = EmbeddedPostgres.hasDatabases(options.folder().postgres());
            SinglePrimary primary = single.run();
            node = new CatalogueNode(
                    options, beginGeneration(options, folder, primary), password, Optional.of(primary), single);
            saved.map(MemberFolder.Saved::roster).ifPresent(node::setRosterBeforeStart);
            node.setMayBeOldImage(hasRun);
        }
        service.serve(node);
        return node;
    }

    private void requireOtherMember(Roster roster) {
        if (roster.members().stream().allMatch(member -> member.address().equals(options.address()))) {
            boolean hasData = EmbeddedPostgres.hasDatabases(options.folder().postgres());
            throw new CommandFailure("this node had the only catalogue of its cluster, but files in "
                    + options.folder().postgres() + " are missing: run `"
                    + InvokedCommandName.withFolder(hasData ? "recover --sole-member" : "recover", options.folder())
                    + "`");
        }
    }

    /** Permits the data of the last primary of a dissolved roster to start without an election. It can be repeated. */
    static void endMembership(MemberOptions options, SingleStart single) throws IOException, InterruptedException {
        PostgresFolder postgres = new PostgresFolder(options.folder().postgres());
        if (Files.notExists(postgres.data())) {
            throw new IOException(postgres.data() + " is missing. The former members have set their copies aside");
        }
        if (Files.exists(postgres.memberMark())) {
            MemberPostgres.killAny(postgres);
            single.claimDrives();
            DurableFile.delete(postgres.memberMark());
        }
    }

    /** The data of a single member may have been recovered or restored since its last start, so learners begin anew. */
    static MemberFolder.Saved beginGeneration(MemberOptions options, MemberFolder folder, SinglePrimary primary)
            throws IOException {
        Roster.Generation last = folder.read()
                .map(found -> found.roster().generation())
                .orElse(new Roster.Generation(0, 0, List.of(), Optional.empty()));
        String id = MemberFolder.newId();
        try {
            MemberFolder.Saved first = new MemberFolder.Saved(
                    id,
                    Roster.single(
                            options.member(id),
                            primary.address().timeline(),
                            Math.max(last.number() + 1, System.currentTimeMillis()),
                            last.replaces()));
            folder.reset(first);
            return first;
        } catch (SQLException e) {
            throw new IOException("cannot ask PostgreSQL for its timeline: " + FailureMessage.of(e), e);
        }
    }

    private MemberFolder.Saved save(String id, Roster roster) throws IOException {
        folder.write(id, roster);
        return new MemberFolder.Saved(id, roster);
    }

    /** Waits for a seed that knows the catalogue. Returns empty if this node is the first seed, and none knows one. */
    private Optional<Enrolment> enrol() throws CatalogueMovedException, InterruptedException {
        List<String> seeds = options.otherSeeds();
        if (seeds.isEmpty()) {
            return Optional.empty();
        }
        if (!EmbeddedPostgres.hasDatabases(options.folder().postgres())) {
            service.reportNoCatalogue();
        }
        StartupWaitLog wait = new StartupWaitLog("the catalogue at " + seeds, InstantSource.system());
        try (FailoverClient failoverClient = new FailoverClient(options.channels())) {
            while (true) {
                boolean mayCreate = options.instance().seeds().getFirst().equals(options.address());
                List<String> failures = new ArrayList<>();
                for (String seed : seeds) {
                    try {
                        return Optional.of(failoverClient.enrol(seed, ""));
                    } catch (StatusRuntimeException e) {
                        mayCreate &= e.getStatus().getCode() == Status.Code.NOT_FOUND;
                        failures.add(seed + ": " + FailureMessage.of(e));
                    }
                }
                if (mayCreate) {
                    return Optional.empty();
                }
                wait.failed(String.join("; ", failures));
                Thread.sleep(RETRY_INTERVAL);
            }
        }
    }
}
