package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;

/**
 * A network namespace for the nodes of a cluster. It has an address besides loopback, which both Anvil and MinIO
 * demand, and no other machine reaches it. The clients use loopback, so a delay applies only between the nodes.
 */
final class ClusterNetwork {
    /** An address for benchmarks (RFC 2544). */
    private static final String ADDRESS = "198.18.0.1";

    private static final String CREATE = """
            ip link set lo up
            ip link add nodes up type veth peer name outside
            ip link set outside up
            ip address add "$1/24" dev nodes
            ip route add default dev nodes
            """;

    /** Packets for the address pass through a TUN device before they are delivered, because many kernels lack netem. */
    private static final String DIVERT = """
            ip link set delay up mtu 65000 txqueuelen 10000
            cd /proc/sys/net/ipv4/conf
            echo 1 > delay/accept_local
            echo 0 | tee all/rp_filter delay/rp_filter
            ip route add "$1" dev delay src "$1" table 1
            ip rule add priority 1 iif lo to "$1" table 1
            ip rule add priority 2 table local
            ip rule delete priority 0
            """;

    private static final int CLONE_NEWNET = 0x4000_0000;
    private static final int TUNSETIFF = 0x4004_54ca;
    private static final short IFF_TUN_NO_PI = 0x1001;
    private static final int PACKET_BYTES = 64 << 10;
    private static final int MAX_PACKETS = 2_048;

    private record Packet(MemorySegment buffer, long bytes, long due) {}

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private ClusterNetwork() {}

    /**
     * Moves the calling thread to a new network, and with it the threads and processes that it starts from now on.
     * Without the permission for that, the nodes use an address of the machine.
     *
     * @return the address at which the nodes reach each other
     */
    static String enter(Duration roundTrip) throws IOException, InterruptedException {
        try {
            SystemCall.unshare.call(CLONE_NEWNET);
        } catch (IOException e) {
            String address = Shell.run("hostname -I | cut -d ' ' -f 1");
            if (address.isEmpty() || roundTrip.isPositive()) {
                throw new IOException(
                        "the nodes need a network namespace: run the command as root, or with"
                                + " `unshare --map-current-user --keep-caps`",
                        e);
            }
            return address;
        }
        Shell.run(CREATE, ADDRESS);
        if (roundTrip.isPositive()) {
            delayPackets(roundTrip.dividedBy(2));
        }
        return ADDRESS;
    }

    private static void delayPackets(Duration delay) throws IOException, InterruptedException {
        long device = SystemCall.open.call("/dev/net/tun", SystemCall.READ_WRITE);
        try (Arena arena = Arena.ofConfined()) {
            // ifreq, with the name and the flags
            MemorySegment request = arena.allocate(40, Long.BYTES);
            request.setString(0, "delay");
            request.set(ValueLayout.JAVA_SHORT, 16, IFF_TUN_NO_PI);
            SystemCall.ioctl.call(device, TUNSETIFF, request);
        }
        Shell.run(DIVERT, ADDRESS);
        BlockingQueue<Packet> travelling = new ArrayBlockingQueue<>(MAX_PACKETS);
        Deque<MemorySegment> free = new ConcurrentLinkedDeque<>();
        repeat(() -> {
            MemorySegment buffer = free.isEmpty() ? Arena.global().allocate(PACKET_BYTES) : free.pop();
            long bytes = SystemCall.read.call(device, buffer, PACKET_BYTES);
            travelling.put(new Packet(buffer, bytes, System.nanoTime() + delay.toNanos()));
        });
        repeat(() -> {
            Packet packet = travelling.take();
            TimeUnit.NANOSECONDS.sleep(packet.due() - System.nanoTime());
            SystemCall.write.call(device, packet.buffer(), packet.bytes());
            free.push(packet.buffer());
        });
    }

    private static void repeat(Step step) {
        Thread.ofPlatform().daemon().name("network-delay").start(() -> {
            try {
                while (true) {
                    step.run();
                }
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("the network between the nodes has failed", e);
            }
        });
    }
}
