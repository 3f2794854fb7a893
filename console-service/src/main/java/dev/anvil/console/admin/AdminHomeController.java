package dev.anvil.console.admin;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.api.v1.Bucket;
import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.History;
import dev.anvil.client.AdminClient;
import dev.anvil.client.BucketOverview;
import dev.anvil.client.Listings;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.StoreHealth;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.GatewaySettings;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.NodeInfo;
import dev.anvil.status.TrafficStatistics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** The home page of administrators: health, space, traffic and recent changes. Others start with their buckets. */
@Controller
final class AdminHomeController {
    private static final Duration RECENT = Duration.ofMinutes(5);
    private static final int MAX_ROWS = 5;
    private static final int MAX_FINDINGS = 8;

    private final GatewayClient gateway;
    private final InstantSource clock;
    private final GatewaySettings settings;

    /**
     * A bucket on the home page. Its usage is null if the person may not list the files. That of a branch counts only
     * what was written in it.
     */
    public record RecentBucket(String name, @Nullable BucketOverview usage, boolean isBranch) {}

    AdminHomeController(GatewayClient gateway, InstantSource clock, GatewaySettings settings) {
        this.gateway = gateway;
        this.settings = settings;
        this.clock = clock;
    }

    @GetMapping("/")
    String home(ConsoleSession session, Model model) {
        if (!gateway.isAdministrator(session)) {
            return "redirect:/buckets";
        }
        AdminClient server = gateway.administration(session);
        List<Finding> findings = StoreHealth.findings(server);
        if (findings.stream().anyMatch(Finding::isOutage)) {
            // Only that page can show the findings and the nodes without the catalogue.
            return "redirect:" + Finding.CLUSTER_PAGE;
        }
        DriveSpace space = addStatus(server, findings, model);
        model.addAttribute("forecast", SpaceForecast.text(Listings.traffic(server, Instant.EPOCH), space.freeBytes()));
        model.addAttribute(
                "changes", AuditSentence.newest(gateway, session, MAX_ROWS).toList());
        model.addAttribute("grafana", settings.grafana());
        return "admin/home";
    }

    /** The part of the page that is refreshed. It does not read the traffic of the whole hour. */
    @GetMapping("/admin/home/status")
    String status(ConsoleSession session, Model model) {
        AdminClient server = gateway.administration(session);
        DriveSpace _ = addStatus(server, StoreHealth.findings(server), model);
        return "admin/home :: status";
    }

    private DriveSpace addStatus(AdminClient server, List<Finding> findings, Model model) {
        ClusterView cluster = server.nodes().getClusterView(GetViewRequest.getDefaultInstance());
        List<NodeInfo> nodes = NodeInfo.active(cluster);
        TrafficTotals traffic =
                TrafficTotals.of(Listings.traffic(server, clock.instant().minus(RECENT)));
        DriveSpace space = DriveSpace.of(nodes);
        RedundancyReport redundancy = StoreHealth.redundancy(server);
        model.addAttribute("region", cluster.getRegion());
        model.addAttribute("nodeCount", nodes.size());
        model.addAttribute(
                "driveCount",
                nodes.stream().mapToLong(node -> node.drives().size()).sum());
        model.addAttribute("findings", findings.stream().limit(MAX_FINDINGS).toList());
        model.addAttribute("space", space);
        model.addAttribute("spaceTile", SpaceTile.of(space, server));
        model.addAttribute("redundancy", redundancy);
        model.addAttribute("traffic", traffic);
        return space;
    }

    /** @param opened the buckets that were last opened in this browser; the newest buckets follow them */
    @GetMapping("/admin/home/buckets")
    @ReservesMemory
    String recentBuckets(@RequestParam(defaultValue = "") List<String> opened, ConsoleSession session, Model model) {
        BucketServiceBlockingStub buckets = gateway.buckets(session);
        List<String> first = opened.stream().limit(MAX_ROWS).toList();
        model.addAttribute(
                "buckets",
                EmptyIfAccessDenied.get(() -> Listings.ownBuckets(buckets, "").toList()).orElse(List.of()).stream()
                        .sorted(Comparator.comparingInt((Bucket bucket) ->
                                        first.contains(bucket.getName()) ? first.indexOf(bucket.getName()) : MAX_ROWS)
                                .thenComparing(
                                        each -> MessageTimes.instant(each.getCreated()), Comparator.reverseOrder()))
                        .limit(MAX_ROWS)
                        .map(bucket -> recentBucket(session, bucket.getName()))
                        .toList());
        return "admin/home-buckets :: buckets";
    }

    private RecentBucket recentBucket(ConsoleSession session, String name) {
        Optional<BucketOverview> usage = EmptyIfAccessDenied.get(
                        () -> BucketOverview.of(gateway.buckets(session), name, ""))
                .filter(access -> access.allows("object:list"));
        boolean isBranch = usage.flatMap(access -> gateway.historyOf(session, name, access))
                .filter(History::hasBranch)
                .isPresent();
        return new RecentBucket(name, usage.orElse(null), isBranch);
    }

    /** The points of the charts after a time in Unix seconds. */
    @GetMapping("/admin/home/traffic")
    @ResponseBody
    List<TrafficChartPoint> traffic(ConsoleSession session, @RequestParam(defaultValue = "0") long after) {
        return Listings.traffic(
                        gateway.administration(session), Instant.ofEpochSecond(Math.clamp(after, 0, Integer.MAX_VALUE)))
                .stream()
                .map(TrafficChartPoint::of)
                .toList();
    }

    /** The sums of several samples of the traffic. Failures are responses with a status from 500. */
    public record TrafficTotals(long requests, long failures, long sentBytes, long receivedBytes) {
        static TrafficTotals of(List<TrafficStatistics> samples) {
            return new TrafficTotals(
                    samples.stream()
                            .mapToLong(sample -> sample.requests().total())
                            .sum(),
                    samples.stream().mapToLong(TrafficStatistics::serverErrors).sum(),
                    samples.stream().mapToLong(TrafficStatistics::sentBytes).sum(),
                    samples.stream().mapToLong(TrafficStatistics::receivedBytes).sum());
        }
    }
}
