package dev.anvil.gc.audit;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.blob.PlacementComparison;
import dev.anvil.blob.ShardInspector;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.metadata.v1.AuditRange;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.RequestAuditRequest;
import dev.anvil.metadata.v1.TakeAuditRangeRequest;
import dev.anvil.model.BlobId;
import dev.anvil.model.DailyWindow;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import io.grpc.Channel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds shards that the catalogue refers to, but that their drives lack. Workers share the ranges of the census. A run
 * checks one page, which costs one look-up and one call per drive.
 *
 * <p>A drive may return with outdated content, so each start or return of a drive makes all ranges due.
 */
final class PlacementAudit implements BackgroundTask.Work {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementAudit.class);
    private static final Duration START_PAUSE = Duration.ofSeconds(1);
    private static final Duration IDLE_PAUSE = Duration.ofSeconds(5);

    /** Without regular audits, those after a restore still run, because the redundancy is unknown until then. */
    private static final Duration NEVER = Duration.ofSeconds(Integer.MAX_VALUE);

    /** The pause after a page is this many times as long as the work on it, so a busy cluster is asked less. */
    private static final int PAUSE_FACTOR = 4;

    private final CensusCatalogueBlockingStub census;
    private final BlobCatalogue catalogue;
    private final ShardPlacementClient placements;
    private final ShardInspector inspector;
    private final Supplier<ClusterView> views;
    private final NodeId self;
    private final PlacementAuditSettings settings;
    private final InstantSource clock;
    private final Set<DriveId> incompleteDrives = new HashSet<>();
    private Set<DriveId> knownDrives = Set.of();
    private Optional<Progress> remaining = Optional.empty();

    /** @param answered whether all drives have answered for the blobs up to {@code after} */
    private record Progress(AuditRange range, BlobId after, boolean answered) {}

    PlacementAudit(
            Channel metadata,
            BlobCatalogue catalogue,
            ShardPlacementClient placements,
            ShardInspector inspector,
            Supplier<ClusterView> views,
            NodeId self,
            PlacementAuditSettings settings,
            InstantSource clock) {
        this.census = CensusCatalogueGrpc.newBlockingStub(metadata);
        this.catalogue = catalogue;
        this.placements = placements;
        this.inspector = inspector;
        this.views = views;
        this.self = self;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public Duration run() {
        Duration every = settings.every();
        ClusterView view = views.get();
        Set<DriveId> readable = DriveTopology.of(view).byId().keySet();
        if (view.settling() || readable.isEmpty()) {
            knownDrives = Set.of();
            return START_PAUSE;
        }
        if (CensusDriver.isCounting(self, view)) {
            if (!every.isZero() && !knownDrives.containsAll(readable)) {
                var _ = callOnce(() -> census.requestAudit(RequestAuditRequest.getDefaultInstance()));
            }
            remaining = remaining.or(
                    () -> takeRange(every.isZero() ? NEVER : DailyWindow.LOCAL.maxAge(clock.instant(), every)));
        }
        knownDrives = readable;
        if (remaining.isEmpty()) {
            return every.isPositive() && every.compareTo(IDLE_PAUSE) < 0 ? every : IDLE_PAUSE;
        }
        long start = System.nanoTime();
        remaining = checkPage(remaining.get(), readable);
        return Duration.ofNanos(1 + PAUSE_FACTOR * (System.nanoTime() - start));
    }

    /** Takes a range whose audit was requested, or that no worker has taken within this interval. */
    private Optional<Progress> takeRange(Duration interval) {
        TakeAuditRangeRequest request = TakeAuditRangeRequest.newBuilder()
                .setIntervalSeconds(Math.clamp(interval.toSeconds(), 1, Integer.MAX_VALUE))
                .build();
        AuditRange range = callOnce(() -> census.takeAuditRange(request));
        return range.getAfter().isEmpty()
                ? Optional.empty()
                : Optional.of(new Progress(range, IdBytesConverter.blob(range.getAfter()), true));
    }

    /** Returns the rest of the range. */
    private Optional<Progress> checkPage(Progress progress, Set<DriveId> readable) {
        AuditRange range = progress.range();
        List<BlobStatus.Live> page =
                catalogue.liveBlobs(progress.after(), IdBytesConverter.blob(range.getLast()), settings.page());
        PlacementComparison comparison = PlacementComparison.of(
                page.stream()
                        .flatMap(blob -> blob.layout().shards().values().stream())
                        .filter(shard -> readable.contains(shard.drive())),
                inspector::missing);
        report(comparison);
        boolean answered = progress.answered() && comparison.silent().isEmpty();
        // The set outlasts a failure, because the catalogue calls a finding new only once.
        for (DriveId drive : incompleteDrives) {
            RequestAuditRequest request = RequestAuditRequest.newBuilder()
                    .setIncompleteDriveId(drive.toString())
                    .build();
            var _ = callOnce(() -> census.requestAudit(request));
        }
        incompleteDrives.clear();
        if (page.size() >= settings.page()) {
            return Optional.of(new Progress(range, page.getLast().layout().blob(), answered));
        }
        if (answered) {
            var _ = callOnce(() -> census.finishAuditRange(range));
        }
        return Optional.empty();
    }

    private void report(PlacementComparison comparison) {
        comparison
                .silent()
                .forEach((drive, e) -> LOG.info("Cannot read the shards of drive {}: {}", drive, e.getMessage()));
        comparison.missing().forEach((drive, shards) -> {
            if (placements.noteBroken(drive, List.copyOf(shards), "audit") > 0) {
                incompleteDrives.add(drive);
            }
        });
    }
}
