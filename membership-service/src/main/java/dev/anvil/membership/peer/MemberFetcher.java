package dev.anvil.membership.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.libp2p.exchange.ExchangeException;
import dev.anvil.libp2p.exchange.RequestReplyEndpoint;
import dev.anvil.libp2p.gossip.GossipLimits;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.membership.gossip.FailureDetector;
import dev.anvil.membership.gossip.FetchedMember;
import dev.anvil.membership.gossip.MemberId;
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

/** Copies the heartbeats that another member knows. Both sides must have proven the cluster secret. */
final class MemberFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(MemberFetcher.class);

    private static final String PROTOCOL = "/anvil/members/1";

    /** Sorts before every peer id. */
    private static final String START = "0";

    private static final int MAX_REQUEST_BYTES = 64;
    private static final int PAGE_BYTES = 128 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Host host;
    private final Predicate<PeerId> isMember;
    private final MemberHeartbeatCodec codec;
    private final Function<String, List<FetchedMember>> membersAfter;
    private final RequestReplyEndpoint endpoint;

    MemberFetcher(
            Host host,
            Predicate<PeerId> isMember,
            MemberHeartbeatCodec codec,
            Function<String, List<FetchedMember>> membersAfter) {
        this.host = host;
        this.isMember = isMember;
        this.codec = codec;
        this.membersAfter = membersAfter;
        this.endpoint = new RequestReplyEndpoint(
                host, PROTOCOL, MAX_REQUEST_BYTES, 2 * PAGE_BYTES + GossipLimits.DEFAULT.maxFrameBytes());
        endpoint.serve(this::page);
    }

    /** Asks a random connected member, in the background. */
    void fetch(Consumer<List<FetchedMember>> receiver) {
        List<PeerId> members = host.peers().stream().filter(isMember).toList();
        if (members.isEmpty()) {
            return;
        }
        PeerId source = members.get(ThreadLocalRandom.current().nextInt(members.size()));
        Thread.ofVirtual().name("membership-fetch").start(() -> {
            try {
                receiver.accept(fetchFrom(source));
            } catch (ExchangeException | InvalidProtocolBufferException | RuntimeException e) {
                LOG.info("Cannot fetch the list of members; will be retried: {}: {}", source, e.toString());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    List<FetchedMember> fetchFrom(PeerId source)
            throws ExchangeException, InvalidProtocolBufferException, InterruptedException {
        List<FetchedMember> all = new ArrayList<>();
        while (all.size() <= FailureDetector.MAX_PEERS) {
            String after =
                    all.isEmpty() ? START : all.getLast().heartbeat().peer().value();
            MemberPage page =
                    MemberPage.parseFrom(endpoint.request(source, after.getBytes(StandardCharsets.US_ASCII), TIMEOUT));
            if (page.getStatementsCount() == 0) {
                break;
            }
            for (ClusterStatement statement : page.getStatementsList()) {
                MemberId author =
                        new MemberId(PeerId.parse(statement.getPeerId()).toString());
                Long silentMillis = page.getSilentMillisMap().get(statement.getPeerId());
                all.add(new FetchedMember(
                        MemberHeartbeatCodec.heartbeat(statement, author),
                        Optional.ofNullable(silentMillis).map(Duration::ofMillis)));
            }
        }
        return all;
    }

    private byte[] page(PeerId requester, byte[] after) {
        if (!isMember.test(requester)) {
            throw new IllegalArgumentException("the peer is not a member, but requests the list of members");
        }
        MemberPage.Builder page = MemberPage.newBuilder();
        int bytes = 0;
        for (FetchedMember member : membersAfter.apply(new String(after, StandardCharsets.US_ASCII))) {
            ClusterStatement statement = codec.statement(member.heartbeat());
            member.silence().ifPresent(silence -> page.putSilentMillis(statement.getPeerId(), silence.toMillis()));
            page.addStatements(statement);
            bytes += statement.getSerializedSize();
            if (bytes >= PAGE_BYTES) {
                break;
            }
        }
        return page.build().toByteArray();
    }
}
