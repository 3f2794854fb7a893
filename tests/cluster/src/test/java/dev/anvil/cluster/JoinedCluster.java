package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.client.StoreHealth;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Machines that form a cluster through {@code invite} and {@code join}. Each has its own disk, clock and network
 * namespace, with a firewall that opens only the three ports. Requires root.
 */
final class JoinedCluster implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(1);

    /** The fourth is for the successor of a machine. */
    private static final int ADDRESSES = 4;

    private static final Pattern INVITATION = Pattern.compile("anvil join (\\S+)");

    /** Shards are deleted early, so that a wrong deletion shows. The timeouts of failovers have their defaults. */
    private static final Map<String, String> SETTINGS = Map.of(
            "ANVIL_DATABASE_POOL_SIZE", "16",
            "ANVIL_HISTORY_RETENTION", "0s",
            "ANVIL_RECLAIM_DELAY", "5s",
            "ANVIL_STORAGE_SEGMENT_SIZE", "4MB",
            "ANVIL_REBALANCE_SETTLE", "1s");

    private final Path folder;
    private final Path clockLibrary;
    private final String javaOptions;
    private final Namespaces network;

    /** The number of each machine in the network, the oldest machine first. */
    private final Map<Machine, Integer> addresses = new LinkedHashMap<>();

    private final AtomicInteger requests = new AtomicInteger();
    private volatile List<Machine> serving = List.of();
    private Path checkout = Checkout.root();
    private Map<String, String> settings = SETTINGS;
    private Optional<TestCertificate> certificate = Optional.empty();
    private int minutesAhead;
    private int installed;
    private int disksPerMachine;
    private String lastStatus = "";

    /** The cluster has no machine yet. */
    JoinedCluster(Path temporary, String javaOptions) {
        Namespaces.obstacle().ifPresent(reason -> Assumptions.abort(reason));
        Assumptions.assumeTrue(Tool.isInstalled("iptables"), "iptables is not installed");
        LoopDisk.assumeLoopDevices();
        this.folder = temporary.resolve("machines");
        this.clockLibrary = FaultyFiles.compile(temporary, "shifted_clock");
        this.javaOptions = "-Xmx384m -XX:TieredStopAtLevel=1 " + javaOptions;
        this.network = Namespaces.of(ADDRESSES);
        LoopDisk.mountMemory(folder);
    }

    /** Machines that are added from now on get the build in this checkout. */
    void installFrom(Path otherCheckout) {
        checkout = otherCheckout;
    }

    /** Machines that are added from now on have this many drives, each on a disk of its own. */
    void useDisks(int count) {
        disksPerMachine = count;
    }

    /** Machines that are added from now on get these settings instead of those for faults. */
    void useSettings(Map<String, String> other) {
        settings = other;
    }

    /**
     * Creates or renews the certificate with which machines that are added after the first call serve HTTPS. It is
     * valid from the real time on, for the clients, and until the clocks of the machines have advanced by this much.
     */
    TestCertificate issueCertificate(Duration lifetime) {
        certificate = Optional.of(TestCertificate.make(
                folder.resolve("tls"),
                lifetime.plusMinutes(minutesAhead).toDays(),
                IntStream.range(0, ADDRESSES).mapToObj(network::address).toList()));
        return certificate.get();
    }

    /** Each node runs with a copy of the table of mounts. Those that start from now on also see later changes. */
    void allowHotSwaps() {
        new Tool(Checkout.root(), Map.of())
                .run("mount", "--make-rshared", folder.toString())
                .succeeded();
    }

    /** Starts the first machine, or lets a further one join. */
    Machine add() {
        return admit(launch());
    }

    /** Lets two machines join at the same time. */
    void addTwo() {
        List.of(launch(), launch()).forEach(this::admit);
    }

    private Machine launch() {
        int address = IntStream.range(0, ADDRESSES)
                .filter(free -> !addresses.containsValue(free))
                .findFirst()
                .orElseThrow();
        network.protect(address, Namespaces.PORTS);
        Machine machine = new Machine(
                folder,
                "node-" + ++installed,
                data -> new ClusterNode(data, settings, network.address(address), network.prefix(address), List.of()));
        addresses.put(machine, address);
        shiftClock(machine, minutesAhead);
        ClusterNode node = machine.node().of(checkout);
        node.set("ANVIL_JAVA_OPTS", javaOptions);
        node.set("ANVIL_NODE_NAME", machine.name());
        node.set("LD_PRELOAD", clockLibrary.toString());
        node.set("ANVIL_TEST_CLOCK", clock(machine).toString());
        certificate.ifPresent(node::use);
        machine.mount();
        if (serving.isEmpty()) {
            node.set("ANVIL_NETWORK", network.address(address));
        } else {
            String output = serving.getFirst()
                    .node()
                    .run("admin", "nodes", "invite")
                    .succeeded()
                    .output();
            Matcher invitation = INVITATION.matcher(output);
            assertThat(invitation.find()).as(output).isTrue();
            node.run("join", invitation.group(1), "--no-start").succeeded();
        }
        if (disksPerMachine > 0) {
            machine.addDrives(folder, machine.name(), disksPerMachine);
        }
        machine.launch();
        return machine;
    }

    private Machine admit(Machine machine) {
        machine.node().awaitReady();
        serving = Stream.concat(serving.stream(), Stream.of(machine)).toList();
        return machine;
    }

    /** Switches a machine off for ever. The next one gets its address. */
    void remove(Machine machine) {
        avoid(machine);
        machine.close();
        addresses.remove(machine);
    }

    /** Stops all machines, and starts them at new addresses as docs/operations/availability.md describes. */
    void renumber() {
        machines().forEach(machine -> machine.node().close());
        network.renumber();
        addresses.forEach((machine, number) -> {
            machine.node().moveTo(network.address(number));
            machine.node().set("ANVIL_CATALOGUE_ADDRS", network.address(0) + ":50051");
            machine.node().set("BOOTSTRAP_ADDRS", "/ip4/" + network.address(0) + "/udp/7443/quic-v1");
            machine.launch();
        });
        machines().forEach(machine -> machine.node().awaitReady());
    }

    List<Machine> machines() {
        return List.copyOf(addresses.keySet());
    }

    List<Machine> except(Machine machine) {
        return machines().stream().filter(other -> !other.equals(machine)).toList();
    }

    /** Chooses the nodes in turn, like a load balancer. Thread-safe. */
    ClusterNode nextNode() {
        List<Machine> all = serving;
        return all.get(Math.floorMod(requests.getAndIncrement(), all.size())).node();
    }

    /** Excludes a machine from {@link #nextNode} until the cluster is healthy again. */
    void avoid(Machine machine) {
        serving = except(machine);
    }

    /** Returns the machine that has the primary, according to the status. */
    Machine primary() {
        return ask("the primary", node -> {
            String host = StoreHealth.redundancy(node.administration())
                    .catalogue()
                    .getFirst()
                    .host();
            return machines().stream()
                    .filter(machine -> machine.name().equals(host))
                    .findAny()
                    .orElseThrow();
        });
    }

    /** Repeats a request that fails, because a busy machine can cause a failover at any time. */
    <T> T ask(String subject, Function<ClusterNode, T> request) {
        return await(subject)
                .atMost(LIMIT.multipliedBy(3))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(() -> request.apply(nextNode()), Objects::nonNull);
    }

    /** Waits until each node claims that the cluster survives the loss of a node. The next fault tests that claim. */
    void awaitHealthy() {
        Waiting.until(
                "the cluster survives the loss of a node",
                LIMIT,
                Duration.ofSeconds(1),
                () -> machines().stream().map(Machine::node).allMatch(this::reportsHealth));
        serving = machines();
    }

    private boolean reportsHealth(ClusterNode node) {
        node.requireRunning();
        RedundancyReport report = StoreHealth.redundancy(node.administration());
        Map<String, Long> nodes = node.counts();
        String status = nodes + " " + report.text()
                + report.warnings().stream().map(Finding::title).toList() + " "
                + node.rebalancing().getState();
        if (!status.equals(lastStatus)) {
            lastStatus = status;
            System.out.println(Instant.now() + " " + status);
        }
        return nodes.getOrDefault("up", 0L) == addresses.size()
                && report.nodes() >= 1
                && report.catalogue().getFirst().synchronousStandbys() == 2;
    }

    boolean hasDeletedShards() {
        return machines().stream()
                .flatMap(machine -> machine.node().metrics().lines())
                .anyMatch(line -> line.contains("outcome=\"done\"") && line.contains("type=\"reclaim_blob\""));
    }

    void drop(Machine from, Machine to) {
        network.drop(Objects.requireNonNull(addresses.get(from)), Objects.requireNonNull(addresses.get(to)));
    }

    void cutLink(Machine first, Machine second) {
        drop(first, second);
        drop(second, first);
    }

    /** The catalogue and the drives of the two machines stay connected. */
    void cutGossip(Machine first, Machine second) {
        int one = Objects.requireNonNull(addresses.get(first));
        int other = Objects.requireNonNull(addresses.get(second));
        network.drop(one, other, "udp");
        network.drop(other, one, "udp");
    }

    /** Clients still reach the machine. */
    void cutOff(Machine machine) {
        except(machine).forEach(other -> cutLink(machine, other));
    }

    void healNetwork() {
        network.heal();
    }

    /** Sets the clocks of all present and future machines forward, by whole minutes. */
    void advanceClocks(Duration step) {
        minutesAhead += Math.toIntExact(step.toMinutes());
        machines().forEach(machine -> shiftClock(machine, minutesAhead));
    }

    /** Returns a clock that agrees with the machines until the next {@link #advanceClocks}. */
    Clock time() {
        return Clock.offset(Clock.systemUTC(), Duration.ofMinutes(minutesAhead));
    }

    /** Sets how far the clock of a machine is ahead, for Anvil and for PostgreSQL. */
    void shiftClock(Machine machine, int minutes) {
        try {
            // The processes have mapped the file, so it must never be truncated.
            Files.write(
                    clock(machine),
                    ByteBuffer.allocate(Integer.BYTES)
                            .order(ByteOrder.nativeOrder())
                            .putInt(minutes)
                            .array(),
                    StandardOpenOption.CREATE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path clock(Machine machine) {
        return folder.resolve(machine.name() + "-clock");
    }

    @Override
    public void close() {
        try (network) {
            machines().forEach(Machine::close);
        } finally {
            LoopDisk.unmountMemory(folder);
        }
    }
}
