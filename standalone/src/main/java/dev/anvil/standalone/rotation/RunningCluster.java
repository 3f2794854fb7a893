package dev.anvil.standalone.rotation;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.Role;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderFormat;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.ServiceAddresses;
import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.membership.peer.OwnNodeId;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.runtime.vault.WrappedKeys;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.peer.MembershipClient;
import dev.anvil.standalone.rotation.rpc.RotationClient;
import dev.anvil.standalone.rotation.rpc.SecretHolder;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.status.NodeInfo;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.springframework.util.function.SingletonSupplier;

/** The nodes that a command reaches with the secrets in the data folder of one of them. */
final class RunningCluster implements AutoCloseable {
    private static final Set<NodeInfo.State> STOPPED = Set.of(NodeInfo.State.DOWN, NodeInfo.State.LOST);

    private final DataFolder folder;
    private final Map<String, String> environment;
    private final Map<String, String> services;
    private final LiveSecret secret;
    private final WrappedKeys vault;
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private final ServiceChannelFactory toOwnNode;
    private final SingletonSupplier<ServiceChannelFactory> toOtherNodes;

    RunningCluster(DataFolder folder, Map<String, String> process) throws IOException {
        DataFolderOwner.require(folder);
        DataFolderFormat.require(folder);
        if (!Files.exists(folder.env()) || InstanceLock.holder(folder).isEmpty()) {
            throw new CommandFailure("no running instance in " + folder + ": give the data folder of a node with --data"
                    + " DIR. For separate services and Kubernetes, see docs/operations/rotation.md");
        }
        this.folder = folder;
        this.vault = WrappedKeys.of(RememberedOptions.read(folder).addTo(process));
        this.environment = EnvFile.read(folder.nodeEnv()).values();
        this.services = ServiceAddresses.of(EnvFile.read(folder.services())).addresses();
        this.secret = new LiveSecret(state(SecretKind.CLUSTER_SECRET).values());
        Map<String, String> settings = RememberedOptions.read(folder).addTo(process);
        this.toOwnNode = new ServiceChannelFactory(
                new ServiceCredential(ClusterSecret.following(secret), InstantSource.system()),
                new InProcessServers(),
                ClusterTls.of(settings));
        this.toOtherNodes = SingletonSupplier.of(() -> NodeNetwork.clientOf(settings, secret));
    }

    /** Returns the present state on the own node. */
    SecretState state(SecretKind kind) throws IOException {
        // The other secrets can be rotated without the vault.
        UnaryOperator<Map<String, String>> clear =
                kind == SecretKind.ENCRYPTION_KEY ? vault::unwrap : UnaryOperator.identity();
        return SecretState.in(Secrets.inEffect(clear.apply(Secrets.readFile(folder)), clear.apply(environment)), kind);
    }

    /** From now on, calls prove the cluster secret that the own node uses at present. */
    void followSecret() throws IOException {
        secret.set(state(SecretKind.CLUSTER_SECRET).values());
    }

    Channel metadata() {
        return ownService("metadata");
    }

    String regionalDatabase() {
        return DatabaseUrls.of(environment).orElseThrow().regional();
    }

    /** Returns the nodes that run. */
    List<Rotation.Node> running() throws IOException {
        return running(view());
    }

    /** Returns all nodes, and fails unless exactly the named ones are stopped. */
    List<Rotation.Node> allExcept(List<String> without) throws IOException {
        ClusterView view = view();
        List<List<String>> stopped = stopped(view);
        for (String name : without) {
            if (stopped.stream().noneMatch(names -> names.contains(name))) {
                throw new InvalidSettingException(
                        "--without",
                        "'" + name + "'",
                        "name a node that `anvil admin nodes list` shows as down or lost");
            }
        }
        for (List<String> names : stopped) {
            if (Collections.disjoint(names, without)) {
                throw new CommandFailure(names.getFirst() + " is down, and could not return without the new secret:"
                        + " start it first. If the rotation cannot wait, add --without " + names.getFirst());
            }
        }
        return running(view);
    }

    /** Returns the names of each stopped node. After a restart, the view lacks those that were down before it. */
    private List<List<String>> stopped(ClusterView view) throws IOException {
        List<List<String>> stopped = new ArrayList<>();
        NodeInfo.all(view).stream()
                .filter(node -> STOPPED.contains(node.state()))
                .forEach(node -> stopped.add(List.of(node.label(), node.nodeId(), addressOf(node, view))));
        if (Files.notExists(folder.databases())) {
            new LocalCatalogue(folder)
                    .roster().stream()
                            .flatMap(roster -> roster.listed().stream())
                            .filter(member -> isInNetwork()
                                    && view.getNodesList().stream()
                                            .noneMatch(service ->
                                                    service.getGrpcAddress().equals(member.address())))
                            .forEach(member -> stopped.add(List.of(member.name(), member.address())));
        }
        Path lastSeen = folder.membership().resolve("members");
        if (stopped.isEmpty() && NodeInfo.all(view).size() == 1 && Files.exists(lastSeen)) {
            Files.readAllLines(lastSeen).stream()
                    .flatMap(address -> Multiaddr.parse(address).expectedPeer().stream())
                    .forEach(peer ->
                            stopped.add(List.of(OwnNodeId.of(peer).node().toString())));
        }
        return stopped;
    }

    private List<Rotation.Node> running(ClusterView view) throws IOException {
        SecretHolder own = new RotationClient(() -> ownService("membership"));
        String ownId = own.describe(SecretKind.CLUSTER_SECRET).nodeId();
        if (NodeInfo.active(view).stream().noneMatch(node -> node.nodeId().equals(ownId))) {
            throw new CommandFailure("this node is not part of the cluster: run the command on another one");
        }
        return NodeInfo.active(view).stream()
                .filter(node -> node.nodeId().equals(ownId) || !STOPPED.contains(node.state()))
                .map(node -> new Rotation.Node(
                        node.nodeId(),
                        node.label(),
                        node.nodeId().equals(ownId) ? own : new RotationClient(() -> otherNode(addressOf(node, view)))))
                .toList();
    }

    /** The address of a gateway is that for clients, which may belong to a proxy. */
    private static String addressOf(NodeInfo node, ClusterView view) {
        return view.getNodesList().stream()
                .filter(service -> service.getProcessNodeId().equals(node.nodeId()))
                .filter(service -> Set.of(Role.ROLE_STORAGE, Role.ROLE_METADATA).contains(service.getRole()))
                .map(Node::getGrpcAddress)
                .findFirst()
                .orElse(node.address());
    }

    private ClusterView view() {
        return new MembershipClient(ownService("membership")).get();
    }

    private boolean isInNetwork() {
        return environment.containsKey(RememberedOptions.NETWORK);
    }

    private ManagedChannel ownService(String role) {
        String address = services.get(role);
        if (address == null) {
            throw new CommandFailure("run this command on a node with the role " + role);
        }
        return channels.computeIfAbsent(address, _ -> toOwnNode.open(HostPort.parse(role, address)));
    }

    private Channel otherNode(String address) {
        if (!isInNetwork()) {
            throw new CommandFailure("nodes without --network have no encrypted connection for a new secret: see"
                    + " \"Secrets in variables\" in docs/operations/rotation.md");
        }
        return channels.computeIfAbsent(address, _ -> toOtherNodes.obtain().open(HostPort.parse("node", address)));
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
