package dev.anvil.cli.admin;

import dev.anvil.admin.v1.CountNodeShardsRequest;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.SetMaintenanceRequest;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.client.StoreHealth;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.redundancy.CatalogueMembers;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.EnumWords;
import dev.anvil.status.NodeInfo;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for nodes. */
@Command(
        name = "nodes",
        description = "Manage the nodes of the cluster and their drives.",
        footer = {
            "",
            "`anvil admin nodes invite` prints the command with which another machine joins the cluster. Run it on the"
                    + " machine of a node."
        })
final class NodeCommands {
    private static final String NODE_ID = "The id or name of the node from `anvil admin nodes list`.";
    private static final long POLL_INTERVAL_MILLIS = 2_000;

    /** The primary chooses a successor within seconds, if there is one. */
    private static final int POLLS_WITHOUT_SUCCESSOR = 15;

    private static final String NO_SUCCESSOR = "no other node can take its place among the members of the catalogue."
            + " Join another machine, which then takes over";

    /** A node that gets the only catalogue first copies it to its drives. */
    private static final int POLLS_WITHOUT_ANSWER = 90;

    @Command(name = "list", description = "List the nodes, as reported by the membership service.")
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(Listings::nodes, nodes -> {
            Table table =
                    new Table("NODE", "NAME", "STATE", "ROLES", "ADDRESS", "ZONE", "DRIVES", "USED", "FREE", "SINCE");
            nodes.forEach(node -> table.row(
                    node.nodeId(),
                    node.name(),
                    node.state(),
                    String.join(",", node.roles()),
                    node.address(),
                    node.zone(),
                    node.drives().size(),
                    new HumanReadableBytes(node.usedBytes()),
                    new HumanReadableBytes(DriveSpace.of(List.of(node)).freeBytes()),
                    node.since()));
            return table.render();
        });
    }

    @Command(name = "show", description = "Show a node and its drives, as reported by the membership service.")
    int show(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "NODE", description = NODE_ID) String node) {
        return admin.run(server -> find(server, node), NodeCommands::text);
    }

    private static List<NodeInfo> matching(AdminClient server, String id) {
        return Listings.nodes(server).stream()
                .filter(node -> node.nodeId().equals(id) || node.name().equals(id))
                .toList();
    }

    private static NodeInfo find(AdminClient server, String id) {
        List<NodeInfo> found = matching(server, id);
        return switch (found.size()) {
            case 0 ->
                throw new CommandFailure("unknown node '" + id + "': list the nodes with `anvil admin nodes list`");
            case 1 -> found.getFirst();
            default ->
                throw new CommandFailure(
                        found.size() + " nodes have the name '" + id + "': give the id from `anvil admin nodes list`");
        };
    }

    private static String text(NodeInfo node) {
        Table drives = new Table("DRIVE", "FOLDER", "DEVICE", "STATE", "USED", "FREE", "PROBLEM");
        node.drives()
                .forEach(drive -> drives.row(
                        drive.driveId(),
                        drive.folder(),
                        drive.device(),
                        drive.state(),
                        new HumanReadableBytes(drive.usedBytes()),
                        new HumanReadableBytes(drive.freeBytes()),
                        drive.problem()));
        return "node     " + node.nodeId()
                + "\nname     " + node.name()
                + "\nstate    " + node.state() + " since " + HumanReadableText.localTime(node.since())
                + "\nroles    " + String.join(", ", node.roles())
                + "\naddress  " + node.address()
                + "\nzone     " + (node.zone().isEmpty() ? "none" : node.zone())
                + (node.drives().isEmpty() ? "\ndrives   none" : "\n\n" + drives.render());
    }

    @Command(
            name = "shards",
            description = "Count the shards of objects on the drives of a node. In a large store, it is an estimate.")
    int shards(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "NODE", description = NODE_ID) String node) {
        return admin.run(
                server -> server.nodes()
                        .countNodeShards(CountNodeShardsRequest.newBuilder()
                                .setNodeId(node)
                                .build())
                        .getDrivesList(),
                drives -> {
                    Table table = new Table("DRIVE", "SHARDS");
                    drives.forEach(drive -> table.row(drive.getDriveId(), drive.getShards()));
                    return table.render();
                });
    }

    @Command(
            name = "drain",
            description = "Move all shards off a node, which stays readable meanwhile. If fewer drives remain than"
                    + " objects have shards, they are rewritten. Says what that costs, and asks.")
    int drain(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "NODE", description = NODE_ID) String node,
            @Option(
                            names = "--wait",
                            description = "Return when the node has no shards left and is no member of the catalogue,"
                                    + " or fail if the other nodes cannot take over.")
                    boolean wait,
            @Mixin ConsentMixin consent)
            throws InterruptedException {
        return admin.run(
                server -> {
                    NodeInfo drained = find(server, node);
                    Drain drain = new Drain(server, drained.nodeId(), "node " + node);
                    warnOfCatalogue(server, node);
                    if (!drain.approve(admin, consent, Optional.empty())) {
                        return Listings.nodes(server);
                    }
                    drain.setState(admin, NodeState.NODE_STATE_DRAINING);
                    if (wait) {
                        drain.awaitEmpty();
                        if (!Drain.despiteHandover(() -> awaitSuccessor(server, drained.nodeId()))) {
                            throw new CommandFailure("node " + node + " has no shards left, but " + NO_SUCCESSOR);
                        }
                        System.err.println("Redundancy now: "
                                + HumanReadableText.escaped(Drain.despiteHandover(() -> StoreHealth.redundancy(server))
                                        .text()));
                    }
                    return Drain.despiteHandover(() -> Listings.nodes(server));
                },
                _ -> consent.isDryRun()
                        ? "nothing was changed"
                        : wait
                                ? "node " + node + " has no shards left"
                                : "node " + node + " will change to state draining; count its remaining shards with"
                                        + " `anvil admin nodes shards " + node + "`");
    }

    /** Returns when the node is not a member of the catalogue, or with false if no replacement begins. */
    private static boolean awaitSuccessor(AdminClient server, String nodeId) throws InterruptedException {
        Optional<String> reported = Optional.empty();
        int idlePolls = 0;
        int silentPolls = 0;
        while (true) {
            RedundancyReport report = StoreHealth.redundancy(server);
            // The catalogue does not answer while its primary hands over.
            boolean unknown = report.catalogue().isEmpty() && report.scheme() != null;
            CatalogueMembers members = CatalogueMembers.of(report.catalogue());
            if (!unknown && Collections.disjoint(members.addresses(), ownAddresses(server, nodeId))) {
                return true;
            }
            idlePolls = unknown || members.replacement().isPresent() ? 0 : idlePolls + 1;
            silentPolls = unknown ? silentPolls + 1 : 0;
            if (silentPolls > POLLS_WITHOUT_ANSWER) {
                throw new CommandFailure("the catalogue does not say whether it needs the node: see `anvil status`");
            }
            if (idlePolls > POLLS_WITHOUT_SUCCESSOR
                    && !(members.addresses().size() == 1 && hasOtherCandidate(server, nodeId))) {
                return false;
            }
            if (idlePolls == POLLS_WITHOUT_SUCCESSOR && members.addresses().size() == 1) {
                System.err.println(
                        "Waiting until another node has copied the catalogue; its anvil.log shows failures.");
            }
            if (!members.replacement().equals(reported)) {
                reported = members.replacement();
                reported.ifPresent(step ->
                        System.err.println("The members of the catalogue change: " + HumanReadableText.escaped(step)));
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
    }

    /** The only server of a catalogue does not report the nodes that copy it, which can take hours. */
    private static boolean hasOtherCandidate(AdminClient server, String nodeId) {
        return Listings.nodes(server).stream()
                .anyMatch(node -> !node.nodeId().equals(nodeId)
                        && node.state() == NodeInfo.State.UP
                        && node.roles().containsAll(List.of("metadata", "storage")));
    }

    /** Leaves out an address that a new node has taken over. */
    private static Set<String> ownAddresses(AdminClient server, String nodeId) {
        Set<String> own = new HashSet<>();
        Set<String> others = new HashSet<>();
        for (Node service : server.nodes()
                .getClusterView(GetViewRequest.getDefaultInstance())
                .getNodesList()) {
            if (service.getProcessNodeId().equals(nodeId)) {
                own.add(service.getGrpcAddress());
            } else if (NodeInfo.State.of(service) == NodeInfo.State.UP) {
                others.add(service.getGrpcAddress());
            }
        }
        own.removeAll(others);
        return own;
    }

    private static void reportCatalogue(AdminClient server, String removed) throws InterruptedException {
        for (NodeInfo node : matching(server, removed)) {
            if (awaitSuccessor(server, node.nodeId())) {
                warnOfCatalogue(server, node.nodeId());
            } else {
                System.err.println("WARNING: The node is removed, but " + NO_SUCCESSOR + ".");
            }
        }
    }

    private static void warnOfCatalogue(AdminClient server, String id) {
        RedundancyReport redundancy = StoreHealth.redundancy(server);
        matching(server, id).stream()
                .flatMap(node -> node.catalogueWarning(redundancy).stream())
                .forEach(warning -> System.err.println("WARNING: " + HumanReadableText.escaped(warning)));
    }

    @Command(
            name = "decommission",
            description = "Remove a node permanently. Refused while objects have shards on it, or the catalogue"
                    + " needs it.")
    int decommission(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "NODE", description = NODE_ID) String node,
            @Mixin ConsentMixin consent,
            @Mixin LossOptions loss)
            throws InterruptedException {
        return admin.run(
                server -> {
                    loss.remove(node, "node " + node, admin, server, consent);
                    if (!consent.isDryRun()) {
                        reportCatalogue(server, node);
                    }
                    return Listings.nodes(server);
                },
                _ -> consent.isDryRun()
                        ? "nothing was changed"
                        : announcement(node, NodeState.NODE_STATE_DECOMMISSIONED));
    }

    @Command(
            name = "maintenance",
            description = "Announce that a node may be away for a while, so that its shards are not rebuilt meanwhile.")
    int maintenance(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "NODE", description = NODE_ID) String node,
            @Option(
                            names = "--for",
                            paramLabel = "DURATION",
                            defaultValue = "2h",
                            converter = DurationConverter.class,
                            description = "How long from now, at most 3d (default: ${DEFAULT-VALUE}).")
                    Duration duration,
            @Option(names = "--end", description = "End the maintenance now.") boolean end) {
        SetMaintenanceRequest request = SetMaintenanceRequest.newBuilder()
                .setNodeId(node)
                .setSeconds(end ? 0 : duration.toSeconds())
                .build();
        return admin.run(
                server -> NodeInfo.all(server.nodes().setMaintenance(request)),
                _ -> request.getSeconds() == 0
                        ? "the maintenance of node " + node + " has ended"
                        : "node " + node + " is in maintenance for " + HumanDurationFormat.format(duration)
                                + ". Run `anvil status --can-stop` before you stop it.");
    }

    @Command(name = "activate", description = "Return a drained node to service.")
    int activate(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "NODE", description = NODE_ID) String node)
            throws InterruptedException {
        return admin.run(
                server -> NodeInfo.all(server.nodes()
                        .setNodeState(SetNodeStateRequest.newBuilder()
                                .setNodeId(node)
                                .setState(NodeState.NODE_STATE_UP)
                                .build())),
                _ -> announcement(node, NodeState.NODE_STATE_UP));
    }

    private static String announcement(String node, NodeState state) {
        return "node " + node + " will change to state " + EnumWords.of(state)
                + "; `anvil status` then shows the redundancy";
    }
}
