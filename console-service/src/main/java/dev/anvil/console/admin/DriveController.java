package dev.anvil.console.admin;

import dev.anvil.admin.v1.AddDriveRequest;
import dev.anvil.admin.v1.CountNodeShardsRequest;
import dev.anvil.admin.v1.DriveShards;
import dev.anvil.admin.v1.GetDrainPreviewRequest;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.ReleaseDriveRequest;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.client.StoreHealth;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.status.EnumWords;
import dev.anvil.status.NodeInfo;
import jakarta.servlet.http.HttpServletResponse;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** One drive: where it is, what is wrong with it, what is at risk, and how to replace it. */
@Controller
final class DriveController {
    private final GatewayClient gateway;
    private final InstantSource clock;

    private record DriveOfNode(NodeInfo node, NodeInfo.Drive drive) {}

    DriveController(GatewayClient gateway, InstantSource clock) {
        this.gateway = gateway;
        this.clock = clock;
    }

    @GetMapping("/admin/cluster/drives/{id}")
    String drive(@PathVariable String id, ConsoleSession session, Model model) {
        List<NodeInfo> nodes = Listings.activeNodes(gateway.administration(session));
        DriveOfNode found = find(nodes, id)
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.NOT_FOUND,
                        "The drive is unknown",
                        "It may have been replaced. Cluster lists the present drives."));
        model.addAttribute("node", found.node());
        model.addAttribute("drive", found.drive());
        model.addAttribute("name", found.node().nameOf(found.drive()));
        model.addAttribute(
                "sharing",
                nodes.stream()
                        .flatMap(node -> node.drives().stream())
                        .filter(other -> other.disk().equals(found.drive().disk())
                                && !other.driveId().equals(id))
                        .count());
        model.addAttribute("redundancy", StoreHealth.redundancy(gateway.administration(session)));
        return "admin/drive";
    }

    /**
     * The shards that are still to be restored. The parameters are those of {@link ProgressEstimate}.
     */
    @GetMapping("/admin/cluster/drives/{id}/repair")
    String repair(
            @PathVariable String id,
            @RequestParam(defaultValue = "0") long since,
            @RequestParam(defaultValue = "0") long first,
            ConsoleSession session,
            Model model) {
        AdminClient server = gateway.administration(session);
        List<NodeInfo> nodes = Listings.activeNodes(server);
        Optional<DriveOfNode> missing =
                find(nodes, id).filter(found -> !found.drive().isReadable());
        if (missing.isEmpty()) {
            return "admin/progress :: driveChanged";
        }
        long left = server
                .nodes()
                .countNodeShards(CountNodeShardsRequest.newBuilder()
                        .setNodeId(missing.get().node().nodeId())
                        .build())
                .getDrivesList()
                .stream()
                .filter(count -> count.getDriveId().equals(id))
                .mapToLong(DriveShards::getShards)
                .sum();
        long writable = nodes.stream()
                .flatMap(node -> node.drives().stream())
                .filter(NodeInfo.Drive::isWritable)
                .count();
        // The wait before the first repair says nothing about the speed.
        model.addAttribute("shards", ProgressEstimate.of(clock.instant(), left == first ? 0 : since, first, left));
        model.addAttribute("writable", writable);
        model.addAttribute(
                "needed",
                Optional.ofNullable(StoreHealth.redundancy(server).scheme())
                        .map(RedundancyScheme::shards)
                        .orElse(1));
        return "admin/progress :: driveRepair";
    }

    @PostMapping("/admin/cluster/drives")
    String add(
            @RequestParam String node,
            @RequestParam String path,
            ConsoleSession session,
            HttpServletResponse response) {
        String _ = gateway.administration(session)
                .nodes()
                .addDrive(AddDriveRequest.newBuilder()
                        .setNodeId(node)
                        .setPath(path.strip())
                        .build())
                .getDriveId();
        FlashMessage.success(response, "The drive is in service, and is listed in a few seconds");
        return "redirect:/admin/cluster";
    }

    @PostMapping("/admin/cluster/drives/{id}/release")
    String release(@PathVariable String id, ConsoleSession session, HttpServletResponse response) {
        var _ = gateway.administration(session)
                .nodes()
                .releaseDrive(ReleaseDriveRequest.newBuilder().setDriveId(id).build());
        FlashMessage.success(response, "The drive was released: unmount it, and mount an empty disk");
        return "redirect:/admin/cluster";
    }

    /** Returns the content of the dialog that says what a drain costs, or that removes a drive without shards. */
    @GetMapping("/admin/cluster/drives/{id}/remove")
    String removeDialog(@PathVariable String id, ConsoleSession session, Model model) {
        AdminClient server = gateway.administration(session);
        model.addAttribute(
                "plan",
                server.nodes()
                        .getDrainPreview(GetDrainPreviewRequest.newBuilder()
                                .setNodeId(id)
                                .build()));
        model.addAttribute(
                "drained",
                server
                        .nodes()
                        .countNodeShards(CountNodeShardsRequest.newBuilder()
                                .setNodeId(id)
                                .build())
                        .getDrivesList()
                        .stream()
                        .allMatch(count -> count.getShards() == 0));
        return "admin/node :: removeDrive";
    }

    @PostMapping("/admin/cluster/drives/{id}")
    String change(
            @PathVariable String id, @RequestParam String state, ConsoleSession session, HttpServletResponse response) {
        String done = switch (state) {
            case "draining" -> "The drive is being drained";
            case "decommissioned" -> "The drive was removed";
            case "up" -> "The drive is in service again";
            default ->
                throw new ProblemException(
                        HttpStatus.BAD_REQUEST, "Unknown state '" + state + "'", "Use the buttons of the page.");
        };
        var _ = gateway.administration(session)
                .nodes()
                .setNodeState(SetNodeStateRequest.newBuilder()
                        .setNodeId(id)
                        .setState(EnumWords.parse(NodeState.class, state).orElseThrow())
                        .build());
        FlashMessage.success(response, done);
        return state.equals("decommissioned") ? "redirect:/admin/cluster" : "redirect:/admin/cluster/drives/{id}";
    }

    /** A drive that was moved may be listed for its former node, too. */
    private static Optional<DriveOfNode> find(List<NodeInfo> nodes, String id) {
        return nodes.stream()
                .flatMap(node -> node.drives().stream()
                        .filter(drive -> drive.driveId().equals(id))
                        .map(drive -> new DriveOfNode(node, drive)))
                .reduce((one, other) -> one.drive().isReadable() ? one : other);
    }
}
