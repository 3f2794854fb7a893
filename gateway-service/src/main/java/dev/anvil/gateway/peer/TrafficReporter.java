package dev.anvil.gateway.peer;

import dev.anvil.admin.v1.TrafficSample;
import dev.anvil.metadata.v1.RecentTrafficGrpc;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficBlockingStub;
import dev.anvil.metadata.v1.ReportTrafficRequest;
import dev.anvil.metadata.v1.ReportTrafficResponse;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Reports the traffic of this gateway every ten seconds, for the charts of the administration API. While the catalogue
 * is unavailable, the samples of the last hour are kept in memory. So are those that repeat a sample without traffic,
 * because each report is a commit that reaches the disks of the standbys.
 */
@Component
final class TrafficReporter {
    private static final Logger LOG = LoggerFactory.getLogger(TrafficReporter.class);
    static final Duration INTERVAL = Duration.ofSeconds(10);
    static final int MAX_UNSENT = 360;

    private final NodeId gatewayId = NodeId.create();
    private final RecentTrafficBlockingStub catalogue;
    private final TrafficReader reader;
    private final Supplier<ClusterView> cluster;
    private final InstantSource clock;
    private final Deque<TrafficSample> unsent = new ArrayDeque<>();
    private TrafficSample previous;

    /** The last sample without its times, if it was sent and had no traffic. */
    private Optional<TrafficSample> sentIdle = Optional.empty();

    TrafficReporter(Channel metadata, TrafficReader reader, Supplier<ClusterView> cluster, InstantSource clock) {
        this.catalogue = RecentTrafficGrpc.newBlockingStub(metadata);
        this.reader = reader;
        this.cluster = cluster;
        this.clock = clock;
        this.previous = reader.read();
    }

    /** Takes the sample that ends now, and sends all samples that were not sent yet. */
    void report() {
        TrafficSample now = reader.read();
        long intervalMillis = INTERVAL.toMillis();
        List<DriveView> drives = cluster.get().nodes().stream()
                .filter(node -> node.state() != NodeState.DECOMMISSIONED)
                .flatMap(node -> node.drives().stream())
                .toList();
        unsent.add(TrafficReader.difference(now, previous).toBuilder()
                .setStartMillis(Math.floorDiv(clock.millis(), intervalMillis) * intervalMillis - intervalMillis)
                .setUsedBytes(drives.stream().mapToLong(DriveView::usedBytes).sum())
                .setCapacityBytes(
                        drives.stream().mapToLong(DriveView::capacityBytes).sum())
                .build());
        boolean unchanged = withoutTimes(now).equals(withoutTimes(previous));
        Optional<TrafficSample> idle = unchanged ? Optional.of(withoutTimes(unsent.getLast())) : Optional.empty();
        previous = now;
        if (unsent.size() > MAX_UNSENT) {
            unsent.removeFirst();
        }
        if (unchanged && idle.equals(sentIdle)) {
            return;
        }
        sentIdle = Optional.empty();
        try {
            ReportTrafficResponse _ = catalogue.reportTraffic(ReportTrafficRequest.newBuilder()
                    .setGatewayId(UuidBytes.of(gatewayId.value()))
                    .addAllSamples(unsent)
                    .build());
            unsent.clear();
            sentIdle = idle;
        } catch (StatusRuntimeException e) {
            BackgroundTask.noteFailure(e);
            LOG.debug("Cannot report the traffic; will be retried with the next sample: {}", e.getMessage());
        }
    }

    private static TrafficSample withoutTimes(TrafficSample sample) {
        return sample.toBuilder().clearStartMillis().clearMaxMillis().build();
    }

    /** All gateways take their samples at the same times, so that the samples can be added. */
    Duration untilNextSample() {
        return Duration.ofMillis(INTERVAL.toMillis() - Math.floorMod(clock.millis(), INTERVAL.toMillis()));
    }

    @Bean
    BackgroundTask trafficReports() {
        return new BackgroundTask("traffic-reports", () -> {
            report();
            return untilNextSample();
        });
    }
}
