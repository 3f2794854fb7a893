package dev.anvil.postgres.member;

import dev.anvil.failover.Failover;
import dev.anvil.failover.Roster;
import dev.anvil.failover.raft.RaftNetwork;
import dev.anvil.failover.raft.RaftRegister;
import dev.anvil.postgres.member.rpc.FailoverClient;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** Runs Raft while this node is one of several members, so that other nodes do not pay for it. Thread-safe. */
final class MemberVoter implements Closeable {
    /** Ratis stops on a member that it has removed, a moment before the roster says so. */
    private static final Duration REMOVAL_TIME = Duration.ofSeconds(10);

    private final MemberFolder folder;
    private final FailoverClient failoverClient;
    private final Runnable onChange;
    private volatile @Nullable RaftRegister register;
    private boolean warm;
    private long aliveNanos;

    MemberVoter(MemberFolder folder, FailoverClient failoverClient, Runnable onChange) {
        this.folder = folder;
        this.failoverClient = failoverClient;
        this.onChange = onChange;
    }

    /** Starts Raft if it is needed and does not run. */
    synchronized void maintain(Failover failover) throws IOException {
        Roster roster = failover.roster();
        String id = failover.self().id();
        boolean mayVoteSoon =
                !roster.learners().isEmpty() && roster.lists(id) && !(roster.hasFailover() && roster.isMember(id));
        if (!warm && mayVoteSoon) {
            warmUp(id, roster);
        }
        RaftRegister running = register;
        // The first election fills the logs of the founders. Later members get theirs before they become voters.
        boolean needsLog =
                roster.primary().isPresent() && roster.generation().founders().contains(id);
        failover.setLacksRaftLog(needsLog && running != null && running.isAlive() && running.hasEmptyLog());
        if (!roster.hasFailover() || !roster.isMember(id) || (running != null && running.isAlive())) {
            aliveNanos = System.nanoTime();
            return;
        }
        if (running != null && roster.isLeaving(id) && System.nanoTime() - aliveNanos < REMOVAL_TIME.toNanos()) {
            return;
        }
        failover.setRaftFailure("its Raft server does not run");
        close();
        folder.requireRaftLog(id);
        RaftNetwork network = (recipient, kind, message) -> send(failover, recipient, kind, message);
        register = new RaftRegister(id, roster, folder.raft().resolve(id), network, accepted -> {
            failover.learn(accepted);
            onChange.run();
        });
        failover.setRaftFailure("");
    }

    static void requireCurrentLog(Failover failover) throws IOException {
        if (!failover.mayVote()) {
            throw new IOException("no other member has confirmed that the data folder of this one is current");
        }
    }

    private byte[] send(Failover failover, String recipient, RaftNetwork.Kind kind, byte[] message) throws IOException {
        requireCurrentLog(failover);
        if (kind == RaftNetwork.Kind.APPEND_ENTRIES && failover.mayHaveHangingDisk()) {
            throw new IOException("this member leaves the lead to another one, because its disk is slow");
        }
        return failoverClient.callRaft(
                failover.roster()
                        .member(recipient)
                        .map(failover::locate)
                        .orElseThrow(() -> new IOException(recipient + " is not a member")),
                kind,
                message);
    }

    /** Loading Ratis takes seconds, which would otherwise be a part of the pause when the members change. */
    private void warmUp(String id, Roster roster) throws IOException {
        warm = true;
        Path unused = folder.raft().resolve("warm-up");
        try {
            new RaftRegister(id, roster, unused, (_, _, message) -> message, _ -> {}).close();
        } finally {
            FileSystemUtils.deleteRecursively(unused);
        }
    }

    RaftRegister register() throws IOException {
        RaftRegister running = register;
        if (running == null) {
            throw new IOException("Raft does not run on this node");
        }
        return running;
    }

    /** Deletes the log of Raft, after the node has given up the id with which it voted. */
    synchronized void deleteLog() throws IOException {
        close();
        FileSystemUtils.deleteRecursively(folder.raft());
    }

    @Override
    public synchronized void close() throws IOException {
        try (RaftRegister _ = register) {
            register = null;
        }
    }
}
