package dev.anvil.console.admin;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.CountNodeShardsRequest;
import dev.anvil.admin.v1.CountTasksRequest;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.DriveShards;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.GetDrainPreviewRequest;
import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.InviteNodeRequest;
import dev.anvil.admin.v1.InviteNodeResponse;
import dev.anvil.admin.v1.ListLostDrivesRequest;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.PauseRebalancingRequest;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.client.StoreHealth;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.DrainDelays;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.EnumWords;
import dev.anvil.status.NodeInfo;
import dev.anvil.status.TaskMessages;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Nodes, drives and zones, and the repair of objects that lost some of their redundancy. */
@Controller
final class ClusterController {
    private static final Set<NodeInfo.State> WORKING = Set.of(NodeInfo.State.UP, NodeInfo.State.DRAINING);

    private final GatewayClient gateway;
    private final InstantSource clock;

    ClusterController(GatewayClient gateway, InstantSource clock) {
        this.gateway = gateway;
        this.clock = clock;
    }

    @GetMapping("/admin/cluster")
    String cluster(ConsoleSession session, Model model) {
        ClusterView cluster =
                gateway.administration(session).nodes().getClusterView(GetViewRequest.getDefaultInstance());
        List<NodeInfo> nodes = NodeInfo.active(cluster);
        List<NodeInfo.Drive> drives =
                nodes.stream().flatMap(node -> node.drives().stream()).toList();
        model.addAttribute("region", cluster.getRegion());
        model.addAttribute(
                "problems",
                StoreHealth.findings(gateway.administration(session)).stream()
                        .filter(finding ->
                                finding.belongsInStatus() && finding.page().startsWith(Finding.CLUSTER_PAGE))
                        .toList());
        model.addAttribute("zones", Zone.of(nodes));
        model.addAttribute(
                "retired",
                NodeInfo.all(cluster).stream()
                        .filter(NodeInfo::isDecommissioned)
                        .toList());
        model.addAttribute("separateServices", NodeInfo.areSeparateServices(nodes));
        model.addAttribute("nodeCount", nodes.size());
        model.addAttribute(
                "nodesAway",
                nodes.stream().filter(node -> !WORKING.contains(node.state())).count());
        model.addAttribute("driveCount", drives.size());
        model.addAttribute(
                "drivesAway",
                drives.stream()
                        .filter(drive -> !WORKING.contains(drive.state()))
                        .count());
        model.addAttribute(
                "drivesDraining",
                drives.stream()
                        .filter(drive -> drive.state() == NodeInfo.State.DRAINING)
                        .count());
        model.addAttribute("space", DriveSpace.of(nodes));
        model.addAttribute("spaceTile", SpaceTile.of(DriveSpace.of(nodes), gateway.administration(session)));
        RedundancyReport redundancy = StoreHealth.redundancy(gateway.administration(session));
        model.addAttribute("redundancy", redundancy);
        model.addAttribute("lostDrives", lostDrives(gateway.administration(session), redundancy));
        model.addAttribute("loopback", cluster.getClusterAddress().startsWith("/ip4/127."));
        model.addAttribute(
                "canInvite",
                gateway.administration(session)
                        .users()
                        .getCaller(GetCallerRequest.getDefaultInstance())
                        .getCanInviteNodes());
        return "admin/cluster";
    }

    /** The list comes from the catalogue, and the page must also work while that is down. */
    private static List<String> lostDrives(AdminClient server, RedundancyReport redundancy) {
        return redundancy.isKnown() && redundancy.state() != RedundancyReport.State.COMPLETE
                ? server.nodes()
                        .listLostDrives(ListLostDrivesRequest.getDefaultInstance())
                        .getDriveIdsList()
                : List.of();
    }

    /** Returns the part of the dialog "Add a node" that contains the command for the other machine. */
    @PostMapping("/admin/cluster/invitations")
    String invite(ConsoleSession session, Model model) {
        InviteNodeResponse invitation =
                gateway.administration(session).nodes().inviteNode(InviteNodeRequest.getDefaultInstance());
        model.addAttribute("invitation", invitation.getCommand());
        model.addAttribute("expires", clock.instant().plus(Duration.ofSeconds(invitation.getValidSeconds())));
        return "admin/node :: invitation";
    }

    /** Returns the content of the dialog that confirms the draining of a node. */
    @GetMapping("/admin/cluster/nodes/{id}/drain")
    String drainDialog(@PathVariable String id, ConsoleSession session, Model model) {
        addNode(id, session, model);
        model.addAttribute(
                "plan",
                gateway.administration(session)
                        .nodes()
                        .getDrainPreview(GetDrainPreviewRequest.newBuilder()
                                .setNodeId(id)
                                .build()));
        return "admin/node :: drain";
    }

    /** Returns the content of the dialog that confirms the retirement of a node. */
    @GetMapping("/admin/cluster/nodes/{id}/retire")
    String retireDialog(@PathVariable String id, ConsoleSession session, Model model) {
        NodeInfo node = addNode(id, session, model);
        var nodes = gateway.administration(session).nodes();
        var request = SetNodeStateRequest.newBuilder().setNodeId(id).setAcceptLoss(!WORKING.contains(node.state()));
        model.addAttribute("acceptLoss", request.getAcceptLoss());
        model.addAttribute("removal", nodes.getRemovalPreview(request.build()));
        return "admin/node :: retire";
    }

    private NodeInfo addNode(String id, ConsoleSession session, Model model) {
        List<NodeInfo> nodes = Listings.nodes(gateway.administration(session));
        NodeInfo chosen = find(nodes, id);
        model.addAttribute("node", chosen);

        model.addAttribute("redundancy", StoreHealth.redundancy(gateway.administration(session)));
        return chosen;
    }

    private static NodeInfo find(List<NodeInfo> nodes, String id) {
        return nodes.stream()
                .filter(node -> node.nodeId().equals(id))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.NOT_FOUND, "The node is unknown", "It may have left the cluster. Reload the page."));
    }

    @GetMapping("/admin/cluster/repairs")
    String failedRepairs(ConsoleSession session, Model model) {
        CountTasksResponse tasks =
                gateway.administration(session).tasks().countTasks(CountTasksRequest.getDefaultInstance());
        model.addAttribute(
                "failed", TaskMessages.count(tasks, TaskType.TASK_TYPE_REPAIR_BLOB, TaskState.TASK_STATE_DEAD_LETTER));
        return "admin/progress :: failedRepairs";
    }

    @GetMapping("/admin/cluster/rebalancing")
    String rebalancing(ConsoleSession session, Model model) {
        RebalancingStatus rebalancing =
                gateway.administration(session).tasks().getRebalancing(GetRebalancingRequest.getDefaultInstance());
        model.addAttribute("rebalancing", rebalancing);
        model.addAttribute("remaining", Duration.ofSeconds(rebalancing.getRemainingSeconds()));
        model.addAttribute("keepsOldShards", rebalancing.getKeepsOldShards());
        return "admin/progress :: rebalancing";
    }

    @PostMapping("/admin/cluster/rebalancing")
    String pauseRebalancing(@RequestParam boolean paused, ConsoleSession session, HttpServletResponse response) {
        var _ = gateway.administration(session)
                .tasks()
                .pauseRebalancing(
                        PauseRebalancingRequest.newBuilder().setPaused(paused).build());
        FlashMessage.success(response, paused ? "Rebalancing was paused" : "Rebalancing was resumed");
        return "redirect:/admin/cluster";
    }

    /** The shards on a node or a drive. */
    @GetMapping("/admin/cluster/nodes/{node}/shards")
    String shards(
            @PathVariable String node,
            @RequestParam(defaultValue = "0") long since,
            @RequestParam(defaultValue = "0") long first,
            ConsoleSession session,
            Model model) {
        AdminClient server = gateway.administration(session);
        model.addAttribute(
                "isDrive",
                Listings.nodes(server).stream().noneMatch(any -> any.nodeId().equals(node)));
        List<DriveShards> counts = server.nodes()
                .countNodeShards(
                        CountNodeShardsRequest.newBuilder().setNodeId(node).build())
                .getDrivesList();
        List<String> drives = counts.stream().map(DriveShards::getDriveId).toList();
        model.addAttribute(
                "obstacle",
                DrainDelays.of(server.tasks().getRebalancing(GetRebalancingRequest.getDefaultInstance()))
                        .ofAny(drives)
                        .orElse(null));
        long left = counts.stream().mapToLong(DriveShards::getShards).sum();
        model.addAttribute("node", node);
        model.addAttribute("shards", ProgressEstimate.of(clock.instant(), since, first, left));
        return "admin/progress :: drain";
    }

    @PostMapping("/admin/cluster/nodes/{node}")
    String change(
            @PathVariable String node,
            @RequestParam String state,
            @RequestParam(defaultValue = "false") boolean acceptLoss,
            ConsoleSession session,
            HttpServletResponse response) {
        String done = switch (state) {
            case "draining" -> "The node is being drained";
            case "decommissioned" -> "The node was retired";
            case "up" -> "The node is in service again";
            default ->
                throw new ProblemException(
                        HttpStatus.BAD_REQUEST, "Unknown state '" + state + "'", "Use the buttons of the page.");
        };
        var _ = gateway.administration(session)
                .nodes()
                .setNodeState(SetNodeStateRequest.newBuilder()
                        .setNodeId(node)
                        .setState(EnumWords.parse(NodeState.class, state).orElseThrow())
                        .setAcceptLoss(acceptLoss)
                        .build());
        FlashMessage.success(response, done);
        return "redirect:/admin/cluster";
    }
}
