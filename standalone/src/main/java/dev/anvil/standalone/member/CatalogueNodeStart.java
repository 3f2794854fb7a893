package dev.anvil.standalone.member;

import dev.anvil.cli.instance.InvokedCommandName;
import dev.anvil.client.ClientFailure;
import dev.anvil.failover.Roster;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.log.StartupWaitLog;
import dev.anvil.standalone.member.rpc.CatalogueMovedException;
import dev.anvil.standalone.member.rpc.Enrolment;
import dev.anvil.standalone.member.rpc.FailoverClient;
import dev.anvil.standalone.member.rpc.FailoverGrpcService;
import dev.anvil.standalone.postgres.EmbeddedPostgres;
import dev.anvil.standalone.setting.Secrets;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out whether a node has the only catalogue, is one of its members, or has to ask other nodes for it. */
public final class CatalogueNodeStart {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    /** Starts the included PostgreSQL as on a single machine. */
    public interface SingleStart {
        SinglePrimary run() throws IOException, InterruptedException;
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
    public CatalogueNode start(String password, SingleStart single) throws IOException, InterruptedException {
        Optional<MemberFolder.Saved> saved = folder.read();
        Optional<Enrolment> enrolment = saved.isEmpty() ? enrol() : Optional.empty();
        CatalogueNode node;
        if (enrolment.isPresent()) {
            requireOtherMember(enrolment.get().roster());
            Secrets.storePostgresPassword(options.folder(), enrolment.get().password());
            node = new CatalogueNode(
                    options,
                    save(MemberFolder.newId(), enrolment.get().roster()),
                    enrolment.get().password(),
                    Optional.empty());
        } else if (saved.isPresent() && !saved.get().isSingle()) {
            node = new CatalogueNode(options, saved.get(), password, Optional.empty());
        } else {
            SinglePrimary primary = single.run();
            node = new CatalogueNode(options, beginGeneration(primary, saved), password, Optional.of(primary));
        }
        service.serve(node);
        return node;
    }

    private void requireOtherMember(Roster roster) {
        if (roster.members().stream().allMatch(member -> member.address().equals(options.address()))) {
            boolean hasData = EmbeddedPostgres.hasDatabases(options.folder().postgres());
            throw new ClientFailure("this node had the only catalogue of its cluster, but files in "
                    + options.folder().postgres() + " are missing: run `"
                    + InvokedCommandName.withFolder(hasData ? "recover --sole-member" : "recover", options.folder())
                    + "`");
        }
    }

    /** The data of a single member may have been recovered or restored since its last start, so learners begin anew. */
    private MemberFolder.Saved beginGeneration(SinglePrimary primary, Optional<MemberFolder.Saved> saved)
            throws IOException {
        Roster.Generation last =
                saved.map(found -> found.roster().generation()).orElse(new Roster.Generation(0, 0, List.of()));
        String id = MemberFolder.newId();
        try {
            return save(
                    id,
                    Roster.single(
                            options.member(id),
                            primary.address().timeline(),
                            Math.max(last.number() + 1, System.currentTimeMillis()),
                            last.replaces()));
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
        try (FailoverClient nodes = new FailoverClient(options.channels())) {
            while (true) {
                boolean mayCreate = options.seeds().getFirst().equals(options.address());
                List<String> failures = new ArrayList<>();
                for (String seed : seeds) {
                    try {
                        return Optional.of(nodes.enrol(seed, ""));
                    } catch (StatusRuntimeException e) {
                        mayCreate &= e.getStatus().getCode() == Status.Code.NOT_FOUND;
                        failures.add(seed + ": " + e.getMessage());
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
