package dev.anvil.cluster;

import dev.anvil.testkit.AddressLock;
import dev.anvil.testkit.Tool;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A network on this machine in which every node has its own namespace and address. It can be partitioned with blackhole
 * routes. Requires root.
 */
final class Namespaces implements AutoCloseable {
    /** The only ports that a node needs. */
    static final List<String> PORTS = List.of("tcp 9000", "tcp 50051", "udp 7443");

    private static final Path ROOT = Path.of("/");

    /** Names and subnets must differ between runs with the same seed. */
    private static final SecureRandom UNIQUE = new SecureRandom();

    private final String name = "av" + Integer.toString(UNIQUE.nextInt(1 << 20), 36);
    private final String subnet = "10.213." + UNIQUE.nextInt(1, 250) + ".";
    private final int count;
    private final List<List<String>> undo = new ArrayList<>();
    private final List<List<String>> cuts = new ArrayList<>();

    private int firstNode = 11;

    private Namespaces(int count) {
        this.count = count;
    }

    /** Returns the reason why namespaces cannot be used. Empty: they can. */
    static Optional<String> obstacle() {
        if (!Tool.isInstalled("ip")) {
            return Optional.of("the command ip is not installed");
        }
        String probe = "avprobe" + UNIQUE.nextInt(1 << 20);
        Tool.Outcome outcome = new Tool(ROOT, Map.of()).run("ip", "netns", "add", probe);
        if (outcome.status() != 0) {
            return Optional.of("network namespaces need root and a kernel that has them: "
                    + outcome.output().strip());
        }
        ip("netns", "del", probe);
        return Optional.empty();
    }

    static Namespaces of(int count) {
        Namespaces network = new Namespaces(count);
        try {
            AddressLock.hold(network::build);
            return network;
        } catch (RuntimeException | AssertionError e) {
            network.close();
            throw e;
        }
    }

    private void build() {
        make(List.of("link", "del", name), "link", "add", name, "type", "bridge");
        withoutIpv6(name);
        ip("addr", "add", outside() + "/24", "dev", name);
        ip("addr", "add", database() + "/24", "dev", name);
        ip("link", "set", name, "up");
        for (int i = 0; i < count; i++) {
            make(List.of("netns", "del", namespace(i)), "netns", "add", namespace(i));
            ip("link", "add", cable(i), "type", "veth", "peer", "name", "eth0", "netns", namespace(i));
            withoutIpv6(cable(i));
            ip("link", "set", cable(i), "master", name, "up");
            ip("-n", namespace(i), "addr", "add", address(i) + "/24", "dev", "eth0");
            ip("-n", namespace(i), "link", "set", "eth0", "up");
            ip("-n", namespace(i), "link", "set", "lo", "up");
        }
    }

    /** A link-local address would appear after the lock was released. The command fails on a kernel without IPv6. */
    private static void withoutIpv6(String link) {
        var _ = new Tool(ROOT, Map.of()).run("ip", "link", "set", link, "addrgenmode", "none");
    }

    private void make(List<String> later, String... command) {
        ip(command);
        undo.addFirst(later);
    }

    private String namespace(int node) {
        return name + "-" + node;
    }

    private String cable(int node) {
        return name + "v" + node;
    }

    /** Returns the address of the test process, which all nodes can always reach. */
    String outside() {
        return subnet + 1;
    }

    /** Returns the address of the database, which a partition can separate from nodes. */
    String database() {
        return subnet + 2;
    }

    String address(int node) {
        return subnet + (firstNode + node);
    }

    /** Gives every node an address that none had before. */
    void renumber() {
        firstNode += count;
        for (int i = 0; i < count; i++) {
            ip("-n", namespace(i), "addr", "flush", "dev", "eth0");
            ip("-n", namespace(i), "addr", "add", address(i) + "/24", "dev", "eth0");
        }
    }

    /** Returns the command that runs a program in the namespace of a node. */
    List<String> prefix(int node) {
        return List.of("ip", "netns", "exec", namespace(node));
    }

    /** Lets a firewall refuse all connections to a node, except for those to the given ports: {@code tcp 9000}. */
    void protect(int node, List<String> openPorts) {
        firewall(node, "-F", "INPUT");
        firewall(node, "-P", "INPUT", "DROP");
        firewall(node, "-A", "INPUT", "-i", "lo", "-j", "ACCEPT");
        firewall(node, "-A", "INPUT", "-m", "conntrack", "--ctstate", "ESTABLISHED", "-j", "ACCEPT");
        for (String port : openPorts) {
            String[] parts = port.split(" ", 2);
            firewall(node, "-A", "INPUT", "-p", parts[0], "--dport", parts[1], "-j", "ACCEPT");
        }
    }

    private void firewall(int node, String... arguments) {
        List<String> command = new ArrayList<>(prefix(node));
        command.add("iptables");
        command.addAll(List.of(arguments));
        new Tool(ROOT, Map.of()).run(command).succeeded();
    }

    /** Separates the second group from the first one and from the database. */
    void cut(List<Integer> first, List<Integer> second) {
        for (int lost : second) {
            block(lost, database());
            for (int kept : first) {
                block(lost, address(kept));
                block(kept, address(lost));
            }
        }
    }

    private void block(int node, String address) {
        ip("-n", namespace(node), "route", "add", "blackhole", address + "/32");
        cuts.add(List.of("-n", namespace(node), "route", "del", "blackhole", address + "/32"));
    }

    /** Discards the packets from one node to another. Unlike with {@link #cut}, the sender gets no error. */
    void drop(int from, int to) {
        drop(from, to, "all");
    }

    void drop(int from, int to, String protocol) {
        firewall(to, "-I", "INPUT", "-p", protocol, "-s", address(from), "-j", "DROP");
        cuts.add(List.of(
                "netns",
                "exec",
                namespace(to),
                "iptables",
                "-D",
                "INPUT",
                "-p",
                protocol,
                "-s",
                address(from),
                "-j",
                "DROP"));
    }

    void heal() {
        cuts.forEach(command -> ip(command.toArray(String[]::new)));
        cuts.clear();
    }

    private static void ip(String... arguments) {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(arguments));
        new Tool(ROOT, Map.of()).run(command).succeeded();
    }

    @Override
    public void close() {
        AddressLock.hold(this::remove);
    }

    private void remove() {
        undo.forEach(command -> ip(command.toArray(String[]::new)));
        undo.clear();
    }
}
