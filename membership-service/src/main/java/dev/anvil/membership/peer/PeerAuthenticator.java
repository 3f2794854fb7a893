package dev.anvil.membership.peer;

import dev.anvil.libp2p.exchange.ExchangeException;
import dev.anvil.libp2p.exchange.RequestReplyEndpoint;
import dev.anvil.libp2p.gossip.Gossip;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.PeerListener;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.transport.QuicLimits;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.log.LogRateLimiter;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.socket.BoundedConnectionSet;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Admits peers that know the cluster secret to the gossip. Each side sends a random nonce and expects it back with an
 * HMAC over the nonce, both peer ids and the region, so that a response cannot be relayed from another peer. A peer
 * that fails is disconnected and blocked for a while.
 */
final class PeerAuthenticator implements PeerListener {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAuthenticator.class);

    static final String PROTOCOL = "/anvil/admission/1";
    private static final String PURPOSE = "anvil-cluster-admission-v1";
    private static final int NONCE_BYTES = 32;
    private static final int MAX_BYTES = 64;
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Long enough that unauthorized peers cause little load, short enough that a corrected setting works soon. */
    private static final Duration BLOCK_DURATION = Duration.ofSeconds(10);

    private final Host host;
    private final Gossip gossip;
    private final RequestReplyEndpoint endpoint;
    private final ClusterSecret secret;
    private final String region;
    private final LogRateLimiter logLimiter;
    private final Runnable onAdmitted;
    /** Each can fill its receive window, which is native memory. */
    private final BoundedConnectionSet<Connection> unverified;

    private final SecureRandom random = new SecureRandom();
    private final Set<PeerId> admitted = ConcurrentHashMap.newKeySet();
    private final Set<Connection> challenged = ConcurrentHashMap.newKeySet();
    private volatile boolean rejectedExpectedPeer;
    private volatile Object secretVersion;

    PeerAuthenticator(
            Host host,
            Gossip gossip,
            ClusterSecret secret,
            String region,
            LogRateLimiter logLimiter,
            MemoryAccount memory,
            Runnable onAdmitted) {
        this.host = host;
        this.gossip = gossip;
        this.secret = secret.stretched();
        this.secretVersion = secret.version();
        this.region = region;
        this.logLimiter = logLimiter;
        this.onAdmitted = onAdmitted;
        int window = QuicLimits.DEFAULT.connectionWindowBytes();
        this.unverified = new BoundedConnectionSet<>(memory.maxItems(window));
        memory.countOutside(() -> (long) unverified.size() * window);
        this.endpoint = new RequestReplyEndpoint(host, PROTOCOL, MAX_BYTES);
        endpoint.serve(this::respond);
    }

    /** Disconnects the peers that know only a secret which is no longer accepted. */
    void challengeAgainAfterRotation() {
        Object version = secret.version();
        if (!version.equals(secretVersion)) {
            secretVersion = version;
            admitted.forEach(
                    peer -> Thread.ofVirtual().name("membership-admission").start(() -> authenticate(peer, () -> {})));
        }
    }

    /** Only the first connection of a peer causes an event, and another one may replace it after a failed challenge. */
    void challengeUnadmitted() {
        host.peers().stream().filter(peer -> !isAdmitted(peer)).forEach(this::connected);
    }

    boolean isAdmitted(PeerId peer) {
        return admitted.contains(peer);
    }

    boolean hasPeers() {
        return !admitted.isEmpty();
    }

    /** Whether a configured or known peer answered with another secret, and no peer has the same. */
    boolean rejectedAllPeers() {
        return rejectedExpectedPeer && admitted.isEmpty();
    }

    @Override
    public void connected(PeerId peer) {
        host.connectionTo(peer)
                .filter(Connection::isOpen)
                .filter(challenged::add)
                .ifPresent(connection -> {
                    unverified
                            .add(connection, connection.remoteAddress())
                            .ifPresent(displaced -> host.disconnect(displaced.peer(), "too many unverified peers"));
                    Thread.ofVirtual().name("membership-admission").start(() -> {
                        try {
                            authenticate(peer, () -> admit(peer));
                        } finally {
                            unverified.remove(connection);
                            challenged.remove(connection);
                        }
                    });
                });
    }

    @Override
    public void disconnected(PeerId peer, String reason) {
        // The peer may have reconnected already, and is then still admitted.
        if (host.connectionTo(peer).isEmpty()) {
            admitted.remove(peer);
            gossip.revoke(peer);
        }
    }

    private byte[] respond(PeerId peer, byte[] nonce) {
        if (nonce.length != NONCE_BYTES) {
            throw new IllegalArgumentException("the peer requests the signature of " + nonce.length + " bytes");
        }
        return secret.sign(PURPOSE, signedBytes(nonce, peer, host.peerId()));
    }

    private byte[] signedBytes(byte[] nonce, PeerId requester, PeerId responder) {
        ByteArrayOutputStream signedBytes = new ByteArrayOutputStream();
        signedBytes.writeBytes(nonce);
        signedBytes.writeBytes((requester + ">" + responder + "@" + region).getBytes(StandardCharsets.US_ASCII));
        return signedBytes.toByteArray();
    }

    private void authenticate(PeerId peer, Runnable onProof) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
                if (host.connectionTo(peer).isEmpty() || challenge(peer, nonce, onProof)) {
                    return;
                }
            }
            if (host.keepsConnectionTo(peer) && !isAdmitted(peer)) {
                // A block would cut off the challenges of that peer, so two busy peers could block each other in turn.
                host.disconnect(peer, "no proof of the cluster secret");
            } else {
                host.refuse(peer, BLOCK_DURATION, "no proof of the cluster secret");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends the challenge and handles the response. Returns false if there is no response. */
    private boolean challenge(PeerId peer, byte[] nonce, Runnable onProof) throws InterruptedException {
        try {
            byte[] reply = endpoint.request(peer, nonce, TIMEOUT);
            if (secret.accepts(PURPOSE, signedBytes(nonce, host.peerId(), peer), reply)) {
                onProof.run();
            } else {
                reject(peer);
            }
            return true;
        } catch (ExchangeException e) {
            LOG.debug("Admission: no answer from peer {}", peer, e);
            return false;
        }
    }

    private void admit(PeerId peer) {
        admitted.add(peer);
        rejectedExpectedPeer = false;
        gossip.admit(peer);
        LOG.debug("Admission: peer {} has the same cluster secret", peer);
        onAdmitted.run();
    }

    private void reject(PeerId peer) {
        String address = host.connectionTo(peer)
                .map(connection -> String.valueOf(connection.remoteAddress()))
                .orElse("an unknown address");
        // Anyone can connect with a new id, which says nothing about the cluster that this node wants to join.
        boolean isExpected = host.keepsConnectionTo(peer);
        if (logLimiter.tryAcquire(isExpected ? peer.toString() : "unknown peer")) {
            LOG.atLevel(isExpected ? Level.WARN : Level.INFO)
                    .log(
                            "Peer rejected: {} at {} has a different ANVIL_CLUSTER_SECRET or REGION. Use the same values for all peers of a"
                                    + " cluster",
                            peer,
                            address);
        }
        if (isExpected) {
            rejectedExpectedPeer = true;
        }
        host.refuse(peer, BLOCK_DURATION, "different cluster secret");
    }
}
