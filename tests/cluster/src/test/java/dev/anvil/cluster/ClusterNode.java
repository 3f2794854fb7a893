package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.CountNodeShardsRequest;
import dev.anvil.admin.v1.DriveShards;
import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.PauseRebalancingRequest;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.client.AdminClient;
import dev.anvil.client.CaFile;
import dev.anvil.client.GatewayConnection;
import dev.anvil.status.NodeInfo;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A node of a cluster on this machine. It can be stopped and restarted with the same data. */
final class ClusterNode implements Suite {
    /** Six JVMs must run on one machine. */
    private static final String JAVA_OPTS = "-Xmx192m -Xms32m -XX:MaxDirectMemorySize=96m -XX:TieredStopAtLevel=1";

    private final Path data;
    private final List<String> prefix;
    private final List<String> options;
    private volatile String address;
    private final Map<String, String> environment;
    private Path checkout = Checkout.root();
    private @Nullable Instance instance;
    private volatile Map<String, String> env = Map.of();
    private @Nullable GatewayConnection server;
    private @Nullable CaFile certificate;

    ClusterNode(Path data, Map<String, String> environment, String... more) {
        this(data, environment, "127.0.0.1", List.of(), more);
    }

    /** @param prefix the command that runs a program at the node's address */
    ClusterNode(Path data, Map<String, String> environment, String address, List<String> prefix, String... more) {
        this(data, environment, address, prefix, Instance.withFreePorts(address, more));
    }

    /** @param options all options of {@code anvil up}; without any, the node has the default ports */
    ClusterNode(Path data, Map<String, String> environment, String address, List<String> prefix, List<String> options) {
        this.data = data;
        this.address = address;
        this.prefix = List.copyOf(prefix);
        this.options = List.copyOf(options);
        this.environment = new HashMap<>(environment);
        this.environment.putIfAbsent("ANVIL_JAVA_OPTS", JAVA_OPTS);
        this.environment.putIfAbsent("ENABLE_MDNS", "false");
        this.environment.putIfAbsent("ANVIL_DATABASE_POOL_SIZE", "4");
    }

    String clusterAddress() {
        return options.get(options.indexOf("--cluster") + 1);
    }

    Path data() {
        return data;
    }

    void set(String variable, String value) {
        environment.put(variable, value);
    }

    /** Serves HTTPS from the next start on. */
    void use(TestCertificate files) {
        set("ANVIL_TLS_CERTIFICATE", files.certificate().toString());
        set("ANVIL_TLS_KEY", files.key().toString());
        certificate = new CaFile(files.certificate());
    }

    /** Uses the build in this checkout from the next start on. */
    ClusterNode of(Path otherCheckout) {
        checkout = otherCheckout;
        return this;
    }

    /** Starts the node without waiting until it is ready. */
    ClusterNode launch() {
        List<String> command = command("up");
        command.addAll(options);
        instance = Instance.launch(command, data, environment);
        return this;
    }

    /** Runs the command {@code anvil} at the address of the node, which need not have been started. */
    Tool.Outcome run(String... arguments) {
        return new Tool(Checkout.root(), environment).run(command(arguments));
    }

    /** Runs another program at the address of the node, where the firewall does not apply. */
    Tool.Outcome runLocally(String... program) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(program));
        return new Tool(Checkout.root(), Map.of()).run(command);
    }

    /** Returns the metrics in the format of Prometheus, or nothing if the node does not answer. */
    String metrics() {
        return runLocally("curl", "--silent", "--noproxy", "*", value("ANVIL_MANAGEMENT") + "/actuator/prometheus")
                .output();
    }

    /** The store must be empty. */
    void generateCatalogue(int objects) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(Checkout.anvil(), "bench", "size", "--objects=" + objects, "--fill=" + data));
        ChildProcess generator = new Tool(Checkout.root(), Map.of()).start(command);
        // The usual limit for a program is too short for millions of objects.
        assertThat(generator.process().onExit().join().exitValue())
                .as(generator::output)
                .isZero();
    }

    /** Takes effect at the next start. */
    void moveTo(String newAddress) {
        address = newAddress;
        set("ANVIL_NETWORK", newAddress);
    }

    private List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(prefix);
        command.add(checkout.resolve("anvil").toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data.toString()));
        return command;
    }

    private Instance instance() {
        return Objects.requireNonNull(instance, () -> data + " was never started");
    }

    ClusterNode awaitReady() {
        env = instance().awaitReady().env();
        closeServer();
        return this;
    }

    ClusterNode up() {
        return launch().awaitReady();
    }

    /** Returns the view of this node. */
    ClusterView view() {
        return server().administration().nodes().getClusterView(GetViewRequest.getDefaultInstance());
    }

    /** Returns how many objects have shards on the drives of a node, according to the catalogue. */
    long shardsOn(String nodeId) {
        return server()
                .administration()
                .nodes()
                .countNodeShards(
                        CountNodeShardsRequest.newBuilder().setNodeId(nodeId).build())
                .getDrivesList()
                .stream()
                .mapToLong(DriveShards::getShards)
                .sum();
    }

    AdminClient administration() {
        return server().administration();
    }

    RebalancingStatus rebalancing() {
        return server().administration().tasks().getRebalancing(GetRebalancingRequest.getDefaultInstance());
    }

    void pauseRebalancing(boolean paused) {
        var _ = server().administration()
                .tasks()
                .pauseRebalancing(
                        PauseRebalancingRequest.newBuilder().setPaused(paused).build());
    }

    synchronized GatewayConnection server() {
        GatewayConnection known = server;
        if (known == null) {
            URI api = apiEndpoint();
            known = certificate == null
                    ? new GatewayConnection(api.getHost(), api.getPort(), false, keys().id(), keys().secret())
                    : new GatewayConnection(api.getHost(), api.getPort(), certificate, keys().id(), keys().secret());
            server = known;
        }
        return known;
    }

    /** Returns the number of nodes by state in the view of this node. */
    Map<String, Long> counts() {
        return NodeInfo.all(view()).stream()
                .collect(Collectors.groupingBy(node -> node.state().toString(), Collectors.counting()));
    }

    @Override
    public Map<String, String> env() {
        return env;
    }

    /** Returns the present content of a file in the data folder. */
    Map<String, String> variablesIn(String file) {
        return instance().variablesIn(file);
    }

    @Override
    public URI s3Endpoint() {
        return certificate == null
                ? fromOutside(Suite.super.s3Endpoint())
                : URI.create(value("ANVIL_PUBLIC_URL").replace("localhost", address));
    }

    @Override
    public URI apiEndpoint() {
        return fromOutside(Suite.super.apiEndpoint());
    }

    /** The endpoints in {@code anvil.env} are meant for programs on the machine of the node. */
    private URI fromOutside(URI endpoint) {
        return URI.create(endpoint.toString().replace("127.0.0.1", address));
    }

    @Override
    public Tool.Outcome anvil(String... arguments) {
        return instance().anvil(arguments);
    }

    /** Kills the process without a shutdown, like a power failure. */
    void kill() {
        closeServer();
        instance().kill();
    }

    /** Returns the memory and CPU time of the process. */
    Footprint footprint() {
        return Footprint.of(instance().process().process().toHandle());
    }

    long pid() {
        return instance().pid();
    }

    /** Fails with the output of the process, which names the report of a JVM that has crashed. */
    void requireRunning() {
        ChildProcess child = instance().process();
        if (!child.process().isAlive()) {
            throw new AssertionError(data + " has ended with exit code " + child.exitCode() + ":\n" + child.output());
        }
    }

    String output() {
        return instance().process().output();
    }

    /** Returns the UDP ports that the process uses. */
    Set<Integer> udpPorts() {
        return UdpPorts.of(pid());
    }

    /** Returns the average CPU usage during this time, in cores. */
    double cpuShare(Duration span) {
        Duration before = footprint().cpu();
        LockSupport.parkNanos(span.toNanos());
        return (double) footprint().cpu().minus(before).toMillis() / span.toMillis();
    }

    void signal(String name) {
        instance().signal(name);
    }

    @Override
    public void close() {
        closeServer();
        if (instance != null) {
            instance.close();
        }
    }

    private synchronized void closeServer() {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    @Override
    public String toString() {
        return data.getFileName().toString();
    }
}
