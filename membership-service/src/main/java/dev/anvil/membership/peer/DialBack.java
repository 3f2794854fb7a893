package dev.anvil.membership.peer;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.exchange.ExchangeException;
import dev.anvil.libp2p.exchange.RequestReplyEndpoint;
import dev.anvil.libp2p.host.DialException;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.HostSettings;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.runtime.setting.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * Tests the public addresses of other peers on request. For a cluster address a separate host with a temporary key
 * dials it, since the existing connection proves nothing about the address; other addresses must accept a TCP
 * connection. Only peers can request this, only for their own addresses, and with a limit.
 */
final class DialBack {
    /** The number of addresses that one peer may have tested at a time. */
    static final int MAX_ADDRESSES = 8;

    private static final String PROTOCOL = "/anvil/dial-back/1";
    private static final int MAX_BYTES = 4_096;
    private static final int MAX_CONCURRENT_CHECKS = 4;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final char REACHED = '1';
    private static final char NOT_REACHED = '0';

    private final RequestReplyEndpoint endpoint;
    private final Predicate<PeerId> isAdmitted;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_CHECKS);

    DialBack(Host host, Predicate<PeerId> isAdmitted) {
        this.isAdmitted = isAdmitted;
        this.endpoint = new RequestReplyEndpoint(host, PROTOCOL, MAX_BYTES);
        endpoint.serve(this::respond);
    }

    /** Returns the addresses that the helper cannot reach. */
    List<PublicAddress> unreachable(PeerId helper, List<PublicAddress> addresses)
            throws ExchangeException, InterruptedException {
        List<PublicAddress> requested = addresses.stream().limit(MAX_ADDRESSES).toList();
        String request =
                String.join("\n", requested.stream().map(PublicAddress::line).toList());
        String reply = new String(
                endpoint.request(helper, request.getBytes(StandardCharsets.US_ASCII), TIMEOUT),
                StandardCharsets.US_ASCII);
        List<PublicAddress> unreachable = new ArrayList<>();
        for (int i = 0; i < requested.size(); i++) {
            if (i < reply.length() && reply.charAt(i) == NOT_REACHED) {
                unreachable.add(requested.get(i));
            }
        }
        return unreachable;
    }

    private byte[] respond(PeerId requester, byte[] request) {
        if (!isAdmitted.test(requester)) {
            throw new IllegalArgumentException("the peer is not admitted, but requests a reachability check");
        }
        if (!permits.tryAcquire()) {
            return new byte[0];
        }
        try {
            StringBuilder reply = new StringBuilder();
            new String(request, StandardCharsets.US_ASCII)
                    .lines()
                    .limit(MAX_ADDRESSES)
                    .map(PublicAddress::parse)
                    .forEach(address -> reply.append(isReachable(address, requester) ? REACHED : NOT_REACHED));
            return reply.toString().getBytes(StandardCharsets.US_ASCII);
        } finally {
            permits.release();
        }
    }

    private static boolean isReachable(PublicAddress address, PeerId peer) {
        return switch (address) {
            case PublicAddress.Cluster cluster -> acceptsPeerConnection(cluster.address(), peer);
            case PublicAddress.Api api -> acceptsTcpConnection(api.address());
            case PublicAddress.Drives drives -> acceptsTcpConnection(drives.address());
        };
    }

    private static boolean acceptsPeerConnection(Multiaddr address, PeerId peer) {
        try (Host temporaryHost = new Host(HostKey.generate(), HostSettings.listeningOn("anvil-dial-back"))) {
            return temporaryHost.dial(address.withPeer(peer)).peer().equals(peer);
        } catch (DialException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean acceptsTcpConnection(HostPort address) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(address.host(), address.port()), Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
            return true;
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }
}
