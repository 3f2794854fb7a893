package dev.anvil.gc.audit;

import dev.anvil.blob.ShardException;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.redundancy.BlobIdRange;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds shards that the catalogue refers to, but that their drives lack. Workers share the ranges of the census. A run
 * checks one page, which costs one look-up and one call per drive.
 */
final class PlacementAudit implements BackgroundTask.Work {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementAudit.class);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /** The pause after a page is this many times as long as the work on it, so a busy cluster is asked less. */
    private static final int PAUSE_FACTOR = 4;

    private final CensusClient census;
    private final BlobCatalogue catalogue;
    private final ShardPlacementClient placements;
    private final DriveShardInspectionClient drives;
    private final Supplier<ClusterView> views;
    private final NodeId self;
    private final PlacementAuditSettings settings;
    private Optional<BlobIdRange> remaining = Optional.empty();

    PlacementAudit(
            CensusClient census,
            BlobCatalogue catalogue,
            ShardPlacementClient placements,
            DriveShardInspectionClient drives,
            Supplier<ClusterView> views,
            NodeId self,
            PlacementAuditSettings settings) {
        this.census = census;
        this.catalogue = catalogue;
        this.placements = placements;
        this.drives = drives;
        this.views = views;
        this.self = self;
        this.settings = settings;
    }

    @Override
    public Duration run() {
        Duration every = settings.every();
        ClusterView view = views.get();
        Set<DriveId> readable = DriveTopology.of(view).byId().keySet();
        boolean mayBegin = !every.isZero() && !view.settling() && !readable.isEmpty();
        if (remaining.isEmpty() && mayBegin && CensusDriver.isCounting(self, view)) {
            remaining = census.takeAuditRange(every);
        }
        if (remaining.isEmpty()) {
            return every.compareTo(MAX_PAUSE) < 0 ? every : MAX_PAUSE;
        }
        long start = System.nanoTime();
        remaining = checkPage(remaining.get(), readable);
        return Duration.ofNanos(1 + PAUSE_FACTOR * (System.nanoTime() - start));
    }

    /** Returns the rest of the range. */
    private Optional<BlobIdRange> checkPage(BlobIdRange range, Set<DriveId> readable) {
        List<BlobStatus.Live> page = catalogue.liveBlobs(range.after(), range.last(), settings.page());
        page.stream()
                .flatMap(blob -> blob.layout().shards().values().stream())
                .filter(shard -> readable.contains(shard.drive()))
                .collect(Collectors.groupingBy(
                        ShardPlacement::drive, Collectors.mapping(ShardPlacement::shard, Collectors.toList())))
                .forEach(this::check);
        return page.size() < settings.page()
                ? Optional.empty()
                : Optional.of(new BlobIdRange(page.getLast().layout().blob(), range.last()));
    }

    private void check(DriveId drive, List<ShardId> shards) {
        try {
            Set<ShardId> missing = drives.missing(drive, shards);
            if (!missing.isEmpty()) {
                placements.noteBroken(drive, List.copyOf(missing), "audit");
            }
        } catch (ShardException e) {
            LOG.info("Cannot read the shards of drive {}: {}", drive, e.getMessage());
        }
    }
}
