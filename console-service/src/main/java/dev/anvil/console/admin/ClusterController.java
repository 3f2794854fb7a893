package dev.anvil.console.admin;

import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.ClusterInfo;
import dev.anvil.client.DriveShardCount;
import dev.anvil.client.DriveSpace;
import dev.anvil.client.NodeInfo;
import dev.anvil.client.NodeInvitation;
import dev.anvil.client.Rebalancing;
import dev.anvil.client.TaskCounts;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.finding.Finding;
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
    private static final Set<String> WORKING = Set.of("up", "draining");

    private final SignedInGatewayClient client;
    private final InstantSource clock;

    ClusterController(SignedInGatewayClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
    }

    @GetMapping("/admin/cluster")
    String cluster(ConsoleSession session, Model model) {
        ClusterInfo cluster = client.administration(session).clusterView();
        List<NodeInfo> nodes = cluster.activeNodes();
        List<NodeInfo.Drive> drives =
                nodes.stream().flatMap(node -> node.drives().stream()).toList();
        model.addAttribute("region", cluster.region());
        model.addAttribute(
                "problems",
                client.administration(session).findings().stream()
                        .filter(finding -> finding.isProblem() && finding.page().startsWith(Finding.CLUSTER_PAGE))
                        .toList());
        model.addAttribute("zones", Zone.of(nodes));
        model.addAttribute(
                "retired",
                cluster.nodes().stream().filter(NodeInfo::isDecommissioned).toList());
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
                        .filter(drive -> drive.state().equals("draining"))
                        .count());
        model.addAttribute("space", DriveSpace.of(nodes));
        model.addAttribute("redundancy", client.administration(session).redundancy());
        model.addAttribute("loopback", cluster.clusterAddress().startsWith("/ip4/127."));
        model.addAttribute("canInvite", client.administration(session).canInviteNodes());
        return "admin/cluster";
    }

    /** Returns the part of the dialog "Add a node" that contains the command for the other machine. */
    @PostMapping("/admin/cluster/invitations")
    String invite(ConsoleSession session, Model model) {
        NodeInvitation invitation = client.administration(session).inviteNode();
        model.addAttribute("invitation", invitation.command());
        model.addAttribute("expires", clock.instant().plus(invitation.validity()));
        return "admin/node :: invitation";
    }

    /** Returns the content of the dialog that confirms the draining of a node. */
    @GetMapping("/admin/cluster/nodes/{id}/drain")
    String drainDialog(@PathVariable String id, ConsoleSession session, Model model) {
        addNode(id, session, model);
        model.addAttribute("plan", client.administration(session).previewDrain(id));
        return "admin/node :: drain";
    }

    /** Returns the content of the dialog that confirms the retirement of a node. */
    @GetMapping("/admin/cluster/nodes/{id}/retire")
    String retireDialog(@PathVariable String id, ConsoleSession session, Model model) {
        addNode(id, session, model);
        return "admin/node :: retire";
    }

    private void addNode(String id, ConsoleSession session, Model model) {
        List<NodeInfo> nodes = client.administration(session).clusterView().nodes();
        NodeInfo chosen = find(nodes, id);
        model.addAttribute("node", chosen);

        model.addAttribute("redundancy", client.administration(session).redundancy());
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
        TaskCounts tasks = client.administration(session).countTasks();
        model.addAttribute("failed", tasks.count("repair-blob", "dead-letter"));
        return "admin/progress :: failedRepairs";
    }

    @GetMapping("/admin/cluster/rebalancing")
    String rebalancing(ConsoleSession session, Model model) {
        Rebalancing rebalancing = client.administration(session).rebalancing();
        model.addAttribute("rebalancing", rebalancing);
        model.addAttribute("remaining", Duration.ofSeconds(rebalancing.remainingSeconds()));
        model.addAttribute("keepsOldShards", rebalancing.keepsOldShards());
        return "admin/progress :: rebalancing";
    }

    @PostMapping("/admin/cluster/rebalancing")
    String pauseRebalancing(@RequestParam boolean paused, ConsoleSession session, HttpServletResponse response) {
        Rebalancing _ = client.administration(session).pauseRebalancing(paused);
        FlashMessage.success(response, paused ? "Rebalancing was paused" : "Rebalancing was resumed");
        return "redirect:/admin/cluster";
    }

    /** The shards on a node or a drive. Counting them reads the metadata of all objects, so pages ask for it rarely. */
    @GetMapping("/admin/cluster/nodes/{node}/shards")
    String shards(
            @PathVariable String node,
            @RequestParam(defaultValue = "0") long since,
            @RequestParam(defaultValue = "0") long first,
            ConsoleSession session,
            Model model) {
        AdminServiceClient server = client.administration(session);
        model.addAttribute(
                "isDrive",
                server.clusterView().nodes().stream()
                        .noneMatch(any -> any.nodeId().equals(node)));
        List<DriveShardCount> counts = server.nodeShards(node);
        List<String> drives = counts.stream().map(DriveShardCount::driveId).toList();
        model.addAttribute("obstacle", server.drainDelays().ofAny(drives).orElse(null));
        long left = counts.stream().mapToLong(DriveShardCount::shards).sum();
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
        ClusterInfo _ = client.administration(session).setNodeState(node, state, acceptLoss, "");
        FlashMessage.success(response, done);
        return "redirect:/admin/cluster";
    }
}
