package dev.anvil.libp2p.discovery;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.transport.TokenBucket;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces a host by multicast DNS and reports the announcements of others, until it is closed. It remembers nothing
 * that it receives, because anyone in the network could fill a cache. Instead, every host repeats its announcement.
 */
public final class MdnsDiscovery implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MdnsDiscovery.class);

    static final InetSocketAddress GROUP = new InetSocketAddress(InetAddress.ofLiteral("224.0.0.251"), 5353);

    private static final Duration ANNOUNCE_INTERVAL = Duration.ofSeconds(30);
    private static final Duration MIN_ANSWER_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_MESSAGES_PER_SECOND = 200;
    private static final int MAX_MESSAGE_BYTES = 9000;
    /** RFC 6762 recommends this value. The messages still do not leave the local network. */
    private static final int IP_HOP_LIMIT = 255;

    private final Host host;
    private final DiscoveryListener listener;
    /** The specification demands a random name, so that hosts cannot be tracked by it. */
    private final String name = UUID.randomUUID().toString().replace("-", "");

    private final List<MulticastSocket> sockets = new ArrayList<>();

    private MdnsDiscovery(Host host, DiscoveryListener listener) {
        this.host = host;
        this.listener = listener;
    }

    /** Starts on every network interface that supports multicast. The host must be started. */
    public static MdnsDiscovery start(Host host, DiscoveryListener listener) {
        return start(host, listener, MulticastInterfaces.addresses());
    }

    static MdnsDiscovery start(Host host, DiscoveryListener listener, List<InetAddress> interfaces) {
        MdnsDiscovery discovery = new MdnsDiscovery(host, listener);
        interfaces.forEach(discovery::startOn);
        return discovery;
    }

    private void startOn(InetAddress address) {
        try {
            MulticastSocket socket = new MulticastSocket(GROUP.getPort());
            sockets.add(socket);
            NetworkInterface network = NetworkInterface.getByInetAddress(address);
            socket.setNetworkInterface(network);
            socket.setTimeToLive(IP_HOP_LIMIT);
            // The timeout wakes the thread for its announcements.
            socket.setSoTimeout((int) MIN_ANSWER_INTERVAL.toMillis());
            socket.joinGroup(GROUP, network);
            Thread.ofPlatform().daemon().name("libp2p-mdns").start(new Responder(socket, network));
        } catch (IOException | RuntimeException e) {
            log.warn("mDNS is not available on {}; set the addresses of its peers explicitly", address, e);
        }
    }

    @Override
    public void close() {
        sockets.forEach(MulticastSocket::close);
    }

    /** Sends and receives on one network interface. */
    private final class Responder implements Runnable {
        private final MulticastSocket socket;
        private final NetworkInterface network;
        private final byte[] buffer = new byte[MAX_MESSAGE_BYTES];
        private final TokenBucket rate = new TokenBucket(MAX_MESSAGES_PER_SECOND, System.nanoTime());
        private long announcedNanos = System.nanoTime() - ANNOUNCE_INTERVAL.toNanos();
        private boolean hasAsked;
        private boolean owesAnswer;

        Responder(MulticastSocket socket, NetworkInterface network) {
            this.network = network;
            this.socket = socket;
        }

        @Override
        public void run() {
            while (!socket.isClosed()) {
                try {
                    TimeUnit.NANOSECONDS.sleep(rate.take(1, System.nanoTime()));
                    announceIfDue();
                    receive();
                } catch (SocketTimeoutException _) {
                    log.trace("No mDNS message has arrived");
                } catch (InterruptedException _) {
                    return;
                } catch (Exception e) {
                    log.debug("mDNS failed and will be retried", e);
                }
            }
        }

        private void announceIfDue() throws Exception {
            Duration interval = owesAnswer ? MIN_ANSWER_INTERVAL : ANNOUNCE_INTERVAL;
            if (System.nanoTime() - announcedNanos < interval.toNanos()) {
                return;
            }
            announcedNanos = System.nanoTime();
            owesAnswer = false;
            send(MdnsMessage.announcement(name, host.addresses()));
            if (!hasAsked) {
                send(MdnsMessage.query());
                hasAsked = true;
            }
        }

        private void send(byte[] message) throws IOException {
            socket.send(new DatagramPacket(message, message.length, GROUP));
        }

        private void receive() throws IOException {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            socket.receive(packet);
            // The socket also receives unicast packets, which can come from anywhere.
            if (!MulticastInterfaces.isOnLink(packet.getAddress(), network)) {
                return;
            }
            MdnsMessage message = MdnsMessage.parse(Unpooled.wrappedBuffer(buffer, 0, packet.getLength()));
            owesAnswer |= message.asksForPeers();
            message.addresses().stream()
                    .filter(address ->
                            address.expectedPeer().filter(host.peerId()::equals).isEmpty())
                    .forEach(this::report);
        }

        private void report(Multiaddr address) {
            try {
                listener.found(address);
            } catch (RuntimeException e) {
                log.error("mDNS listener failed on {}", address, e);
            }
        }
    }

    /**
     * Receives discovered addresses, each with its peer id. It is called for every announcement, possibly from several
     * threads, and must not block.
     */
    @FunctionalInterface
    public interface DiscoveryListener {
        void found(Multiaddr address);
    }
}
