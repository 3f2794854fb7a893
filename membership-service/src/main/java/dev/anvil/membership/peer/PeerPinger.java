package dev.anvil.membership.peer;

import dev.anvil.libp2p.exchange.ExchangeException;
import dev.anvil.libp2p.exchange.RequestReplyEndpoint;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.ping.Ping;
import dev.anvil.membership.gossip.PeerName;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Sends pings, for this peer and on request of others whose connection to a peer may be broken. */
final class PeerPinger {
    private static final String PROTOCOL = "/anvil/probe/1";
    private static final int MAX_BYTES = 64;
    private static final Duration TIMEOUT = Duration.ofMillis(900);
    private static final int MAX_CONCURRENT_REQUESTS = 256;
    private static final byte[] REACHABLE = {1};
    private static final byte[] UNREACHABLE = {0};

    private final Host host;
    private final RequestReplyEndpoint endpoint;
    private final Predicate<PeerId> isAdmitted;
    private final Consumer<PeerName> onResponse;
    private final Timer roundTripTimes;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_REQUESTS);

    PeerPinger(Host host, Predicate<PeerId> isAdmitted, Consumer<PeerName> onResponse, MeterRegistry meters) {
        this.host = host;
        this.isAdmitted = isAdmitted;
        this.onResponse = onResponse;
        this.roundTripTimes =
                Timer.builder("anvil.cluster.ping").publishPercentileHistogram().register(meters);
        this.endpoint = new RequestReplyEndpoint(host, PROTOCOL, MAX_BYTES);
        endpoint.serve(this::pingForRequester);
    }

    void ping(PeerName peer) {
        send(PeerId.parse(peer.value())).thenAccept(reachable -> {
            if (reachable) {
                onResponse.accept(peer);
            }
        });
    }

    void pingThrough(PeerName peer, List<PeerName> helpers) {
        for (PeerName helper : helpers) {
            if (!permits.tryAcquire()) {
                return;
            }
            Thread.ofVirtual().name("membership-probe").start(() -> {
                try {
                    askHelper(peer, helper);
                } finally {
                    permits.release();
                }
            });
        }
    }

    private void askHelper(PeerName peer, PeerName helper) {
        try {
            byte[] reply = endpoint.request(
                    PeerId.parse(helper.value()), peer.value().getBytes(StandardCharsets.US_ASCII), TIMEOUT);
            if (reply.length == 1 && reply[0] == REACHABLE[0]) {
                onResponse.accept(peer);
            }
        } catch (ExchangeException _) {
            // Without a response there is nothing to record.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private byte[] pingForRequester(PeerId requester, byte[] request) {
        if (!isAdmitted.test(requester)) {
            throw new IllegalArgumentException("the peer is not admitted, but requests a ping");
        }
        try {
            return send(PeerId.parse(new String(request, StandardCharsets.US_ASCII)))
                            .join()
                    ? REACHABLE
                    : UNREACHABLE;
        } catch (CompletionException _) {
            return UNREACHABLE;
        }
    }

    private CompletableFuture<Boolean> send(PeerId peer) {
        return host.connectionTo(peer)
                .map(connection -> Ping.send(connection, TIMEOUT)
                        .thenApply(roundTripTime -> {
                            roundTripTimes.record(roundTripTime);
                            return true;
                        })
                        .exceptionally(_ -> false))
                .orElse(CompletableFuture.completedFuture(false));
    }
}
