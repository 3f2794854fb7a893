package dev.anvil.libp2p.discovery;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.host.FailureLoggingRunnable;
import dev.anvil.libp2p.host.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.jmdns.JmDNS;
import javax.jmdns.ServiceEvent;
import javax.jmdns.ServiceInfo;
import javax.jmdns.ServiceListener;
import javax.jmdns.impl.DNSEntry;
import javax.jmdns.impl.DNSRecord;
import javax.jmdns.impl.JmDNSImpl;
import javax.jmdns.impl.constants.DNSRecordType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces a host by multicast DNS and discovers others, until it is closed. It reads TXT records from JmDNS's cache
 * instead of waiting for "resolved" services, because other libp2p implementations announce neither host names nor
 * ports.
 */
public final class MdnsDiscovery implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MdnsDiscovery.class);

    static final String SERVICE = "_p2p._udp.local.";

    private static final int NAME_CHARS = 40;
    private static final String NAME_ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_REPORTED = 4096;

    private final Host host;
    private final DiscoveryListener listener;
    private final Queue<JmDNS> responders = new ConcurrentLinkedQueue<>();
    private final Map<Multiaddr, Long> reportedAtNanos = new HashMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("libp2p-mdns").factory());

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
        interfaces.forEach(address -> discovery.thread.execute(() -> discovery.startResponder(address)));
        discovery.thread.scheduleWithFixedDelay(
                new FailureLoggingRunnable("mDNS discovery", discovery::poll),
                POLL_INTERVAL.toMillis(),
                POLL_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        return discovery;
    }

    private void startResponder(InetAddress address) {
        try {
            JmDNS responder = JmDNS.create(address, randomName());
            responders.add(responder);
            if (thread.isShutdown()) {
                close(responder);
                return;
            }
            // JmDNS sends no queries without a listener.
            responder.addServiceListener(SERVICE, new ServiceInfoRequester());
            List<Multiaddr> addresses = host.addresses();
            if (!addresses.isEmpty()) {
                responder.registerService(ServiceInfo.create(
                        SERVICE, randomName(), addresses.getFirst().port(), 0, 0, TxtRecordCodec.encode(addresses)));
            }
        } catch (IOException | RuntimeException e) {
            log.warn("mDNS is not available on {}; set the addresses of its peers explicitly", address, e);
        }
    }

    /** The specification demands a random name, so that hosts cannot be tracked by it. */
    private static String randomName() {
        SecureRandom random = new SecureRandom();
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < NAME_CHARS; i++) {
            name.append(NAME_ALPHABET.charAt(random.nextInt(NAME_ALPHABET.length())));
        }
        return name.toString();
    }

    private void poll() {
        long now = System.nanoTime();
        reportedAtNanos.values().removeIf(reportedAt -> now - reportedAt > REPORT_INTERVAL.toNanos());
        for (JmDNS responder : responders) {
            for (DNSEntry entry : ((JmDNSImpl) responder).getCache().allValues()) {
                if (isAnnouncement(entry)) {
                    TxtRecordCodec.decode(
                                    ((DNSRecord) entry).getServiceInfo(false).getTextBytes())
                            .forEach(address -> notifyListener(address, now));
                }
            }
        }
    }

    private static boolean isAnnouncement(DNSEntry entry) {
        return entry.getRecordType() == DNSRecordType.TYPE_TXT && entry.getKey().endsWith(SERVICE);
    }

    private void notifyListener(Multiaddr address, long now) {
        boolean isOwn = address.expectedPeer().filter(host.peerId()::equals).isPresent();
        if (isOwn || reportedAtNanos.size() >= MAX_REPORTED || reportedAtNanos.putIfAbsent(address, now) != null) {
            return;
        }
        try {
            listener.found(address);
        } catch (RuntimeException e) {
            log.error("mDNS listener failed on {}", address, e);
        }
    }

    /** Withdraws the announcement. JmDNS does this slowly, so the wait is limited. */
    @Override
    public void close() {
        thread.shutdownNow();
        CompletableFuture<?>[] closing = responders.stream()
                .map(responder -> CompletableFuture.runAsync(
                        () -> close(responder),
                        task -> Thread.ofPlatform()
                                .daemon()
                                .name("libp2p-mdns-close")
                                .start(task)))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(closing)
                .completeOnTimeout(null, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private static void close(JmDNS responder) {
        try {
            responder.close();
        } catch (IOException e) {
            log.debug("Cannot close mDNS", e);
        }
    }

    /**
     * Requests the addresses of every service that JmDNS discovers. The results are read from the cache of JmDNS, which
     * queries only for services that have a listener.
     */
    private static final class ServiceInfoRequester implements ServiceListener {
        @Override
        public void serviceAdded(ServiceEvent event) {
            event.getDNS().requestServiceInfo(event.getType(), event.getName());
        }

        @Override
        public void serviceRemoved(ServiceEvent event) {
            // JmDNS removes the entry from its cache.
        }

        @Override
        public void serviceResolved(ServiceEvent event) {
            // JmDNS has put the entry into its cache.
        }
    }
}
