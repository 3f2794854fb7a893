package dev.anvil.cli.admin;

import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.ClusterInfo;
import dev.anvil.client.DriveShardCount;
import dev.anvil.client.NodeInfo;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for nodes. */
@Command(
        name = "nodes",
        aliases = "node",
        description = "Manage the nodes of the cluster and their drives.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "`anvil admin nodes invite` prints the command with which another machine joins the cluster. Run it on the"
                    + " machine of a node."
        })
final class NodeCommands {
    private static final String NODE_ID = "The id or name of the node from `anvil admin nodes list`.";
    private static final long POLL_INTERVAL_MILLIS = 2_000;

    @Command(
            name = "list",
            description = "List the nodes, as reported by the membership service.",
            mixinStandardHelpOptions = true)
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(server -> server.clusterView().nodes(), nodes -> {
            Table table = new Table(
                    "NODE", "NAME", "STATE", "ROLES", "ADDRESS", "ZONE", "DRIVES", "USED", "CAPACITY", "SINCE");
            nodes.forEach(node -> table.row(
                    node.nodeId(),
                    node.name(),
                    node.state(),
                    String.join(",", node.roles()),
                    node.address(),
                    node.zone(),
                    node.drives().size(),
                    new HumanReadableBytes(node.usedBytes()),
                    new HumanReadableBytes(node.capacityBytes()),
                    node.since()));
            return table.render();
        });
    }

    @Command(
            name = "show",
            description = "Show a node and its drives, as reported by the membership service.",
            mixinStandardHelpOptions = true)
    int show(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "NODE", description = NODE_ID) String node) {
        return admin.run(server -> find(server, node), NodeCommands::text);
    }

    private static NodeInfo find(AdminServiceClient server, String id) {
        List<NodeInfo> found = server.clusterView().nodes().stream()
                .filter(node -> node.nodeId().equals(id) || node.name().equals(id))
                .toList();
        return switch (found.size()) {
            case 0 ->
                throw new ClientFailure("unknown node '" + id + "': list the nodes with `anvil admin nodes list`");
            case 1 -> found.getFirst();
            default ->
                throw new ClientFailure(
                        found.size() + " nodes have the name '" + id + "': give the id from `anvil admin nodes list`");
        };
    }

    private static String text(NodeInfo node) {
        Table drives = new Table("DRIVE", "STATE", "USED", "CAPACITY");
        node.drives()
                .forEach(drive -> drives.row(
                        drive.driveId(),
                        drive.state(),
                        new HumanReadableBytes(drive.usedBytes()),
                        new HumanReadableBytes(drive.capacityBytes())));
        return "node     " + node.nodeId()
                + "\nname     " + node.name()
                + "\nstate    " + node.state() + " since " + node.since()
                + "\nroles    " + String.join(", ", node.roles())
                + "\naddress  " + node.address()
                + "\nzone     " + (node.zone().isEmpty() ? "none" : node.zone())
                + (node.drives().isEmpty() ? "\ndrives   none" : "\n\n" + drives.render());
    }

    @Command(
            name = "shards",
            description = "Count the shards of objects on the drives of a node. Reads the metadata of every object.",
            mixinStandardHelpOptions = true)
    int shards(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "NODE", description = NODE_ID) String node) {
        return admin.run(server -> server.nodeShards(node), drives -> {
            Table table = new Table("DRIVE", "SHARDS");
            drives.forEach(drive -> table.row(drive.driveId(), drive.shards()));
            return table.render();
        });
    }

    @Command(
            name = "drain",
            description =
                    "Move all shards off a node. It accepts no new shards and stays readable until they are moved.",
            mixinStandardHelpOptions = true)
    int drain(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "NODE", description = NODE_ID) String node,
            @Option(names = "--wait", description = "Return when the node has no shards left.") boolean wait)
            throws InterruptedException {
        return admin.run(
                server -> {
                    ClusterInfo view = server.setNodeState(node, "draining", false);
                    while (wait && countShards(server, node) > 0) {
                        Thread.sleep(POLL_INTERVAL_MILLIS);
                    }
                    return view.nodes();
                },
                _ -> wait
                        ? "node " + node + " has no shards left"
                        : "node " + node + " will change to state draining; count its remaining shards with"
                                + " `anvil admin nodes shards " + node + "`");
    }

    private static long countShards(AdminServiceClient server, String node) {
        return server.nodeShards(node).stream()
                .mapToLong(DriveShardCount::shards)
                .sum();
    }

    @Command(
            name = "decommission",
            description = "Remove a node permanently. Refused while objects have shards on it.",
            mixinStandardHelpOptions = true)
    int decommission(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "NODE", description = NODE_ID) String node,
            @Option(
                            names = "--accept-loss",
                            description = "Remove it even if it has shards: they count as lost and are reconstructed"
                                    + " from the other drives.")
                    boolean acceptLoss) {
        return setState(admin, node, "decommissioned", acceptLoss);
    }

    @Command(name = "activate", description = "Return a drained node to service.", mixinStandardHelpOptions = true)
    int activate(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "NODE", description = NODE_ID) String node) {
        return setState(admin, node, "up", false);
    }

    private static int setState(AdminCommandMixin admin, String node, String state, boolean acceptLoss) {
        return admin.run(
                server -> server.setNodeState(node, state, acceptLoss).nodes(),
                _ -> "node " + node + " will change to state " + state);
    }
}
