package dev.anvil.postgres.member;

import dev.anvil.failover.Failover;
import dev.anvil.failover.Roster;
import dev.anvil.postgres.member.rpc.FailoverClient;
import dev.anvil.postgres.member.rpc.TunnelRequest;
import dev.anvil.postgres.tunnel.Pipe;
import dev.anvil.postgres.tunnel.SocketPipe;
import dev.anvil.postgres.tunnel.Tunnels;
import dev.anvil.runtime.database.PrimaryWait;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * All connections to the primary. PostgreSQL listens on 127.0.0.1 only, so they pass through the processes of Anvil,
 * which can therefore cut off a former primary without its help:
 *
 * <pre>
 *   metadata service or standby → port on its node → gRPC with TLS → node of the primary → PostgreSQL
 * </pre>
 */
final class PrimaryConnections {

    /** When the cluster shrinks, the remaining primary first copies the catalogue to its drives. */
    private static final Duration MAX_WAIT_IN_SHRINKING = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final Supplier<Failover> current;
    private final FailoverClient failoverClient;
    private final IntSupplier serverPort;
    private final Runnable onChange;
    private final Tunnels own = new Tunnels();
    private final Tunnels ofOtherNodes = new Tunnels();
    private volatile long routeSeenNanos = System.nanoTime();
    private volatile boolean stopping;

    // Guarded by this.
    private List<Object> lastPath = List.of();
    private int pathNumber;

    /** @param onChange is called when a connection suggests that a server has started or stopped */
    PrimaryConnections(
            Supplier<Failover> current, FailoverClient failoverClient, IntSupplier serverPort, Runnable onChange) {
        this.current = current;
        this.failoverClient = failoverClient;
        this.serverPort = serverPort;
        this.onChange = onChange;
    }

    /** Returns empty if no primary serves, and none is expected soon. */
    Optional<Failover.Route> awaitRoute() {
        Optional<Failover.Route> route = current.get().route();
        while (route.isEmpty() && pause()) {
            route = current.get().route();
        }
        return route;
    }

    /**
     * Returns a number that changes with the route, so that pools renew their sessions. It also changes when a detour
     * ends or this node gets a new id.
     */
    synchronized int numberOf(Failover.Route route) {
        List<Object> path = List.of(current.get().self(), route);
        if (!path.equals(lastPath)) {
            lastPath = path;
            pathNumber++;
        }
        return pathNumber;
    }

    /** Returns false if waiting is of no use. */
    private boolean pause() {
        if (!expectsPrimary() || stopping || Thread.currentThread().isInterrupted()) {
            return false;
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        return true;
    }

    private boolean expectsPrimary() {
        long waited = System.nanoTime() - routeSeenNanos;
        return waited < PrimaryWait.MAX_WAIT.toNanos()
                || (waited < MAX_WAIT_IN_SHRINKING.toNanos()
                        && current.get().roster().wasDissolved());
    }

    /** Serves a session of a program on this machine. */
    void forwardSession(Pipe client) throws IOException {
        Failover.Route route = awaitRoute().orElseThrow(() -> new IOException("the catalogue has no primary"));
        Failover failover = current.get();
        if (route.via().id().equals(failover.self().id())) {
            serveSession(own, client, failover.self().id(), route.term());
        } else {
            forwardTo(route, TunnelRequest.Purpose.SESSION, own, client, () -> true);
        }
    }

    /** Serves the standby of this node, or the creation of its copy. */
    void forwardReplication(Pipe standby) {
        Failover failover = current.get();
        Roster roster = failover.roster();
        int term = roster.term().number();
        if (roster.primary().isPresent() && failover.follows(term)) {
            Failover.Route route =
                    new Failover.Route(term, failover.locate(roster.primary().get()));
            forwardTo(route, TunnelRequest.Purpose.REPLICATION, own, standby, () -> failover.follows(term));
        }
    }

    /** Serves a connection of another node. */
    void accept(TunnelRequest request, Pipe caller) throws IOException {
        Failover failover = current.get();
        int term = request.term();
        BooleanSupplier connected = () -> isConnected(failover, request.purpose(), request.caller(), term);
        if (request.purpose() == TunnelRequest.Purpose.REPLICATION) {
            BooleanSupplier permitted = () -> connected.getAsBoolean() && failover.replicatesTo(request.caller(), term);
            if (permitted.getAsBoolean()) {
                onChange.run();
                ofOtherNodes.forward(caller, SocketPipe.connect(serverPort.getAsInt()), permitted);
                onChange.run();
            }
        } else if (failover.keepsSessions(term)) {
            serveSession(ofOtherNodes, caller, request.caller(), term);
        } else if (request.purpose() == TunnelRequest.Purpose.SESSION) {
            failover.route()
                    .filter(route -> route.term() == term
                            && !route.via().id().equals(failover.self().id()))
                    .ifPresent(route ->
                            forwardTo(route, TunnelRequest.Purpose.FORWARDED_SESSION, ofOtherNodes, caller, connected));
        }
    }

    private void forwardTo(
            Failover.Route route,
            TunnelRequest.Purpose purpose,
            Tunnels tunnels,
            Pipe client,
            BooleanSupplier permitted) {
        Failover failover = current.get();
        tunnels.forward(
                client,
                failoverClient.connect(
                        route.via().address(),
                        new TunnelRequest(purpose, failover.self().id(), route.term())),
                () -> isConnected(failover, purpose, route.via().id(), route.term()) && permitted.getAsBoolean());
        onChange.run();
    }

    private static boolean isConnected(Failover failover, TunnelRequest.Purpose purpose, String id, int term) {
        return purpose == TunnelRequest.Purpose.REPLICATION
                ? failover.isConnectedForReplication(id, term)
                : failover.isConnected(id, term);
    }

    /** Sessions of a node that has died end soon, because their transactions may hold locks. */
    private void serveSession(Tunnels tunnels, Pipe client, String caller, int term) throws IOException {
        Failover failover = current.get();
        tunnels.forward(
                client,
                SocketPipe.connect(serverPort.getAsInt()),
                () -> failover.keepsSessions(term)
                        && failover.isConnected(caller, term)
                        && (expectsPrimary() || failover.serves()),
                () -> awaitLease(failover, term));
    }

    /** A lease that is valid after a statement has arrived shows that no other primary had acknowledged a write. */
    private boolean awaitLease(Failover failover, int term) {
        while (!failover.serves()) {
            if (!failover.keepsSessions(term) || !pause()) {
                return false;
            }
        }
        return true;
    }

    /** Is called regularly, and after each change. */
    void check() {
        if (current.get().route().isPresent()) {
            routeSeenNanos = System.nanoTime();
        }
        own.closeForbidden();
        ofOtherNodes.closeForbidden();
    }

    /** Closes the sessions of other nodes only, so that the services of this node can complete their requests. */
    void prepareStop() {
        stopping = true;
        ofOtherNodes.closeAll();
    }

    void close() {
        prepareStop();
        own.closeAll();
    }
}
