package dev.anvil.postgres.member;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.LogPosition;
import dev.anvil.failover.Roster;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.drive.CatalogueRecovery;
import dev.anvil.postgres.drive.RestoreMarker;
import dev.anvil.postgres.member.rpc.Enrolment;
import dev.anvil.postgres.member.rpc.FailoverClient;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.dao.DataAccessException;

/**
 * The operator's decision that the catalogue of a stopped node replaces that of its cluster, after a recovery or a
 * restore. The node becomes the single member of a new generation, and former members set their data aside when they
 * hear of it. The caller holds the lock of the data folder.
 */
public final class CatalogueTakeover {
    /** The first call includes the loading of classes and a handshake, which may exceed its deadline. */
    private static final int ATTEMPTS = 3;

    private final DataFolder folder;

    /** The generation that is given up; empty if the node has never shared its catalogue. */
    private final OptionalLong replaces;

    private CatalogueTakeover(DataFolder folder, OptionalLong replaces) {
        this.folder = folder;
        this.replaces = replaces;
    }

    /** Changes nothing, and fails if another member answers. */
    public static CatalogueTakeover check(
            DataFolder folder, List<String> seeds, Supplier<ServiceChannelFactory> channels, Consumer<String> progress)
            throws IOException {
        Optional<MemberFolder.Saved> saved = Optional.empty();
        try {
            saved = new MemberFolder(folder).read();
        } catch (IOException e) {
            progress.accept(FailureMessage.of(e));
        }
        if (seeds.isEmpty() && saved.map(MemberFolder.Saved::isSingle).orElse(true)) {
            return new CatalogueTakeover(folder, OptionalLong.empty());
        }
        List<Roster> rosters =
                new ArrayList<>(saved.map(MemberFolder.Saved::roster).stream().toList());
        Deque<String> addresses = new ArrayDeque<>(seeds);
        rosters.forEach(roster -> roster.members().forEach(member -> addresses.add(member.address())));
        Set<String> asked = new HashSet<>();
        try (FailoverClient failoverClient = new FailoverClient(channels.get())) {
            while (!addresses.isEmpty()) {
                String address = addresses.remove();
                if (!address.isEmpty() && asked.add(address)) {
                    // The members may have been replaced since this node last ran.
                    requireNoMember(failoverClient, address, progress).ifPresent(roster -> {
                        rosters.add(roster);
                        roster.members().forEach(member -> addresses.add(member.address()));
                    });
                }
            }
        }
        // The numbers of generations are times, so the present time covers an unknown one.
        return new CatalogueTakeover(
                folder,
                OptionalLong.of(rosters.stream()
                        .mapToLong(roster -> roster.generation().number())
                        .max()
                        .orElseGet(System::currentTimeMillis)));
    }

    /** Returns the roster of the node, if it answers. */
    private static Optional<Roster> requireNoMember(
            FailoverClient failoverClient, String address, Consumer<String> progress) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Enrolment answer = failoverClient.enrol(address, "");
                if (answer.fromMember()) {
                    throw new CommandFailure(
                            "the node at " + address + " runs and has the catalogue of the cluster,"
                                    + " which this node uses after `anvil up`. To replace that catalogue, stop all nodes first");
                }
                return Optional.of(answer.roster());
            } catch (StatusRuntimeException e) {
                if (StatusCallLog.isRefusal(e)) {
                    throw new CommandFailure(
                            "a node runs at " + address + " and may have the catalogue, but the authentication with it"
                                    + " fails: stop it, or compare ANVIL_CLUSTER_SECRET, the certificates and the clocks",
                            e);
                }
                if (e.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED || attempt == ATTEMPTS) {
                    progress.accept("no member answers at " + address + ": " + FailureMessage.of(e));
                    return Optional.empty();
                }
            }
        }
    }

    public boolean concernsOtherNodes() {
        return replaces.isPresent();
    }

    /** The node gives up its id, so the data that it has afterwards takes part in no election of the former members. */
    public void record() throws IOException {
        if (concernsOtherNodes()) {
            new MemberFolder(folder).reset(single());
        }
    }

    /** Each start of a single member fills in its address and its timeline. */
    private MemberFolder.Saved single() {
        String id = MemberFolder.newId();
        long last = replaces.orElse(0);
        return new MemberFolder.Saved(id, Roster.single(new CatalogueMember(id, "", ""), 1, last + 1, last));
    }

    /** Makes a primary of the member's copy, with halted deletions. After an interruption, it must be repeated. */
    public void promote(String password, DriveAccess drives, Map<String, String> environment, Consumer<String> progress)
            throws IOException, InterruptedException {
        PostgresFolder postgres = new PostgresFolder(folder.postgres());
        MemberServer server = new MemberServer(postgres, environment, password, Optional.empty());
        try {
            LogPosition end = server.readLog().orElseThrow();
            record();
            var _ = server.promote(end.timeline() + 1, single().roster());
            CatalogueRecovery.haltDeletions(new LocalServer(server.port(), password));
        } catch (SQLException | DataAccessException e) {
            throw new IOException("cannot use the catalogue of this node: " + FailureMessage.of(e), e);
        } finally {
            server.stop();
        }
        RestoreMarker.writeWithoutWitnesses(folder, drives, progress);
        DurableFile.delete(postgres.memberMark());
    }
}
