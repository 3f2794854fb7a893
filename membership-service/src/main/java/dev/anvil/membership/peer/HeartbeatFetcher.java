package dev.anvil.membership.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.libp2p.exchange.ExchangeException;
import dev.anvil.libp2p.exchange.RequestReplyEndpoint;
import dev.anvil.libp2p.gossip.GossipLimits;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.membership.gossip.FailureDetector;
import dev.anvil.membership.gossip.FetchedPeer;
import dev.anvil.membership.gossip.PeerName;
import dev.anvil.membership.v1.ClusterStatement;
import dev.anvil.membership.v1.MemberPage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the heartbeats that another peer knows. Both sides must have proven the cluster secret. */
final class HeartbeatFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatFetcher.class);

    private static final String PROTOCOL = "/anvil/members/1";

    /** Sorts before every peer id. */
    private static final String START = "0";

    private static final int MAX_REQUEST_BYTES = 64;
    private static final int PAGE_BYTES = 128 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Host host;
    private final Predicate<PeerId> isAdmitted;
    private final HeartbeatCodec codec;
    private final Function<String, List<FetchedPeer>> peersAfter;
    private final RequestReplyEndpoint endpoint;

    HeartbeatFetcher(
            Host host,
            Predicate<PeerId> isAdmitted,
            HeartbeatCodec codec,
            Function<String, List<FetchedPeer>> peersAfter) {
        this.host = host;
        this.isAdmitted = isAdmitted;
        this.codec = codec;
        this.peersAfter = peersAfter;
        this.endpoint = new RequestReplyEndpoint(
                host, PROTOCOL, MAX_REQUEST_BYTES, 2 * PAGE_BYTES + GossipLimits.DEFAULT.maxFrameBytes());
        endpoint.serve(this::page);
    }

    /** Asks a random connected peer, in the background. */
    void fetch(Consumer<List<FetchedPeer>> receiver) {
        List<PeerId> peers = host.peers().stream().filter(isAdmitted).toList();
        if (peers.isEmpty()) {
            return;
        }
        PeerId source = peers.get(ThreadLocalRandom.current().nextInt(peers.size()));
        Thread.ofVirtual().name("membership-fetch").start(() -> {
            try {
                receiver.accept(fetchFrom(source));
            } catch (ExchangeException | InvalidProtocolBufferException | RuntimeException e) {
                LOG.info("Cannot fetch the list of peers; will be retried: {}: {}", source, e.toString());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    List<FetchedPeer> fetchFrom(PeerId source)
            throws ExchangeException, InvalidProtocolBufferException, InterruptedException {
        List<FetchedPeer> all = new ArrayList<>();
        while (all.size() <= FailureDetector.MAX_PEERS) {
            String after =
                    all.isEmpty() ? START : all.getLast().heartbeat().peer().value();
            MemberPage page =
                    MemberPage.parseFrom(endpoint.request(source, after.getBytes(StandardCharsets.US_ASCII), TIMEOUT));
            if (page.getStatementsCount() == 0) {
                break;
            }
            for (ClusterStatement statement : page.getStatementsList()) {
                PeerName author =
                        new PeerName(PeerId.parse(statement.getPeerId()).toString());
                Long silentMillis = page.getSilentMillisMap().get(statement.getPeerId());
                all.add(new FetchedPeer(
                        HeartbeatCodec.heartbeat(statement, author),
                        Optional.ofNullable(silentMillis).map(Duration::ofMillis)));
            }
        }
        return all;
    }

    private byte[] page(PeerId requester, byte[] after) {
        if (!isAdmitted.test(requester)) {
            throw new IllegalArgumentException("the peer is not admitted, but requests the list of peers");
        }
        MemberPage.Builder page = MemberPage.newBuilder();
        int bytes = 0;
        for (FetchedPeer peer : peersAfter.apply(new String(after, StandardCharsets.US_ASCII))) {
            ClusterStatement statement = codec.statement(peer.heartbeat());
            peer.silence().ifPresent(silence -> page.putSilentMillis(statement.getPeerId(), silence.toMillis()));
            page.addStatements(statement);
            bytes += statement.getSerializedSize();
            if (bytes >= PAGE_BYTES) {
                break;
            }
        }
        return page.build().toByteArray();
    }
}
