package dev.anvil.cluster;

import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.ClusterInfo;
import dev.anvil.client.DriveShardCount;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.NodeInfo;
import dev.anvil.client.Rebalancing;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A node of a cluster on this machine. It can be stopped and restarted with the same data. */
final class ClusterNode implements Suite {
    /** Six JVMs must run on one machine. */
    private static final String JAVA_OPTS = "-Xmx192m -Xms32m -XX:MaxDirectMemorySize=96m -XX:TieredStopAtLevel=1";

    private static final Duration START_LIMIT = Duration.ofMinutes(6);

    private final Path data;
    private final List<String> prefix;
    private final List<String> options = new ArrayList<>();
    private final String clusterAddress;
    private final Map<String, String> environment;
    private Path checkout = Repository.root();
    private @Nullable Process process;
    private Map<String, String> env = Map.of();
    private @Nullable GatewayConnection server;

    ClusterNode(Path data, Map<String, String> environment, String... more) {
        this(data, environment, "127.0.0.1", List.of(), more);
    }

    /** @param prefix the command that runs a program at the node's address */
    ClusterNode(Path data, Map<String, String> environment, String address, List<String> prefix, String... more) {
        this.data = data;
        this.prefix = List.copyOf(prefix);
        this.clusterAddress = "/ip4/" + address + "/udp/" + Repository.freePort() + "/quic-v1";
        options.addAll(List.of("--api", address + ":" + Repository.freePort()));
        options.addAll(List.of("--s3", address + ":" + Repository.freePort()));
        options.addAll(List.of("--management", address + ":" + Repository.freePort()));
        options.addAll(List.of("--console", "off"));
        options.addAll(List.of("--cluster", clusterAddress));
        options.addAll(List.of(more));
        this.environment = new HashMap<>(environment);
        this.environment.putIfAbsent("ANVIL_JAVA_OPTS", JAVA_OPTS);
        this.environment.putIfAbsent("ENABLE_MDNS", "false");
        this.environment.putIfAbsent("ANVIL_DATABASE_POOLSIZE", "4");
    }

    String clusterAddress() {
        return clusterAddress;
    }

    Path data() {
        return data;
    }

    void set(String variable, String value) {
        environment.put(variable, value);
    }

    /** Uses the build in this checkout from the next start on. */
    ClusterNode of(Path otherCheckout) {
        checkout = otherCheckout;
        return this;
    }

    /** Starts the node without waiting until it is ready. */
    ClusterNode launch() {
        try {
            Files.createDirectories(data);
            Files.deleteIfExists(data.resolve("anvil.env"));
            List<String> command = new ArrayList<>(prefix);
            command.addAll(List.of(checkout.resolve("anvil").toString(), "up", "--data", data.toString()));
            command.addAll(options);
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
            builder.environment().putAll(environment);
            process = builder.start();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path log() {
        return data.resolve("up.out");
    }

    private Process process() {
        if (process == null) {
            throw new IllegalStateException(data + " was never started");
        }
        return process;
    }

    private ChildProcess child() {
        return new ChildProcess(process(), "anvil up");
    }

    ClusterNode awaitReady() {
        long end = System.nanoTime() + START_LIMIT.toNanos();
        try {
            while (!Files.exists(data.resolve("anvil.env"))) {
                if (process().waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                    process().destroyForcibly();
                    throw new AssertionError("anvil up did not get ready:\n" + Files.readString(log()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for anvil up", e);
        }
        env = EnvFile.read(data.resolve("anvil.env"));
        closeServer();
        return this;
    }

    ClusterNode up() {
        return launch().awaitReady();
    }

    /** Returns the view of this node. */
    ClusterInfo view() {
        return server().administration().clusterView();
    }

    /** Returns how many objects have shards on the drives of a node, according to the catalogue. */
    long shardsOn(String nodeId) {
        return server().administration().nodeShards(nodeId).stream()
                .mapToLong(DriveShardCount::shards)
                .sum();
    }

    AdminServiceClient administration() {
        return server().administration();
    }

    Rebalancing rebalancing() {
        return server().administration().rebalancing();
    }

    void pauseRebalancing(boolean paused) {
        var _ = server().administration().pauseRebalancing(paused);
    }

    private GatewayConnection server() {
        GatewayConnection known = server;
        if (known == null) {
            URI api = apiEndpoint();
            known = new GatewayConnection(
                    api.getHost(), api.getPort(), false, value("AWS_ACCESS_KEY_ID"), value("AWS_SECRET_ACCESS_KEY"));
            server = known;
        }
        return known;
    }

    /** Returns the number of nodes by state in the view of this node. */
    Map<String, Long> counts() {
        return NodeInfo.counts(view().nodes());
    }

    @Override
    public Map<String, String> env() {
        return env;
    }

    @Override
    public Tool.Outcome anvil(String... arguments) {
        List<String> command = new ArrayList<>(List.of(Repository.anvil()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data.toString()));
        return new Tool(Repository.root(), Map.of()).run(command);
    }

    /** Kills the process without a shutdown, like a power failure. */
    void kill() {
        closeServer();
        child().kill();
    }

    /** Returns the memory and CPU time of the process. */
    Footprint footprint() {
        return Footprint.of(process().toHandle());
    }

    long pid() {
        return process().pid();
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
        child().signal(name);
    }

    @Override
    public void close() {
        closeServer();
        if (process != null) {
            child().stop();
        }
    }

    private void closeServer() {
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
