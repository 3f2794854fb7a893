package dev.anvil.console.admin;

import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.ClusterInfo;
import dev.anvil.client.TrafficStatistics;
import dev.anvil.console.peer.GatewaySettings;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** The health of the store in one glance, and charts of the last hour. */
@Controller
final class OverviewController {
    private static final Duration RECENT = Duration.ofMinutes(5);

    private final SignedInGatewayClient client;
    private final InstantSource clock;
    private final GatewaySettings settings;

    OverviewController(SignedInGatewayClient client, InstantSource clock, GatewaySettings settings) {
        this.client = client;
        this.settings = settings;
        this.clock = clock;
    }

    @GetMapping("/admin/overview")
    String overview(ConsoleSession session, Model model) {
        AdminServiceClient server = client.administration(session);
        ClusterInfo cluster = server.clusterView();
        List<TrafficStatistics> recent = server.traffic(clock.instant().minus(RECENT));
        model.addAttribute("region", cluster.region());
        model.addAttribute("grafana", settings.grafana());
        model.addAttribute("nodes", cluster.nodes());
        model.addAttribute(
                "findings", ClusterHealthFinding.of(cluster, server.countTasks(), server.sweepState(), recent));
        model.addAttribute("space", DriveSpace.of(cluster.nodes()));
        model.addAttribute(
                "drives",
                cluster.nodes().stream().mapToLong(node -> node.drives().size()).sum());
        return "admin/overview";
    }

    /** The points of the charts after a time in Unix seconds. */
    @GetMapping("/admin/overview/traffic")
    @ResponseBody
    List<ChartPoint> traffic(ConsoleSession session, @RequestParam(defaultValue = "0") long after) {
        return client
                .administration(session)
                .traffic(Instant.ofEpochSecond(Math.clamp(after, 0, Integer.MAX_VALUE)))
                .stream()
                .map(ChartPoint::of)
                .toList();
    }
}
