package dev.anvil.gc.audit;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import com.google.protobuf.ByteString;
import dev.anvil.blob.PlacementComparison;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardInspector;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gc.sweep.RangeComparer;
import dev.anvil.metadata.v1.AuditRange;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.RequestAuditRequest;
import dev.anvil.metadata.v1.ShardRange;
import dev.anvil.metadata.v1.TakeAuditRangeRequest;
import dev.anvil.model.DailyWindow;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.TimeOrderedUuid;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.Channel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds shards that the catalogue refers to, but that their drives lack. Workers share the ranges of the census. A run
 * compares the summaries of a part of one, and asks only the drives that differ about single shards.
 *
 * <p>A drive may return with outdated content, so each start or return of a drive makes all ranges due.
 */
final class PlacementAudit implements BackgroundTask.Work {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementAudit.class);
    private static final int SHARDS_PER_REPORT = 1_000;
    private static final Duration START_PAUSE = Duration.ofSeconds(1);
    private static final Duration IDLE_PAUSE = Duration.ofSeconds(5);

    /** Without regular audits, those after a restore still run, because the redundancy is unknown until then. */
    private static final Duration NEVER = Duration.ofSeconds(Integer.MAX_VALUE);

    /** The pause after a page is this many times as long as the work on it, so a busy cluster is asked less. */
    private static final int PAUSE_FACTOR = 4;

    private final CensusCatalogueBlockingStub census;
    private final RangeComparer comparer;
    private final ShardPlacementClient placements;
    private final ShardInspector inspector;
    private final Supplier<ClusterView> views;
    private final NodeId self;
    private final PlacementAuditSettings settings;
    private final InstantSource clock;
    private final Set<DriveId> incompleteDrives = new HashSet<>();
    private Set<DriveId> knownDrives = Set.of();
    private Optional<Progress> remaining = Optional.empty();

    /** @param answered whether all drives have answered for the shards before {@code fromMillis} */
    private record Progress(AuditRange range, long fromMillis, boolean answered) {}

    PlacementAudit(
            Channel metadata,
            RangeComparer comparer,
            ShardPlacementClient placements,
            ShardInspector inspector,
            Supplier<ClusterView> views,
            NodeId self,
            PlacementAuditSettings settings,
            InstantSource clock) {
        this.census = CensusCatalogueGrpc.newBlockingStub(metadata);
        this.comparer = comparer;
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
                : Optional.of(new Progress(range, millis(range.getAfter()), true));
    }

    /** Adjacent ranges of the census share a bound, so the times of their bounds cover all shards too. */
    private static long millis(ByteString id) {
        return TimeOrderedUuid.creationTime(UuidBytes.toUuid(id)).toEpochMilli();
    }

    /** Returns the rest of the range. */
    private Optional<Progress> checkPage(Progress progress, Set<DriveId> readable) {
        RangeComparer.Result summaries = comparer.compare(progress.fromMillis(), readable);
        ShardRange part = summaries.range();
        AuditRange range = withAbsentDrives(progress.range(), part, readable);
        PlacementComparison comparison = PlacementComparison.of(
                summaries.differing().stream().flatMap(drive -> placementsOn(drive, part)), inspector::missing);
        comparison.missing().forEach(this::report);
        Map<DriveId, ShardException> silent = new HashMap<>(comparison.silent());
        silent.putAll(summaries.silent());
        silent.keySet().removeIf(drive -> !part.containsDrives(drive.toString()));
        silent.forEach((drive, e) -> LOG.info("Cannot read the shards of drive {}: {}", drive, e.getMessage()));
        boolean answered = progress.answered() && silent.isEmpty();
        // The set outlasts a failure, because the catalogue calls a finding new only once.
        for (DriveId drive : incompleteDrives) {
            RequestAuditRequest request = RequestAuditRequest.newBuilder()
                    .setIncompleteDriveId(drive.toString())
                    .build();
            var _ = callOnce(() -> census.requestAudit(request));
        }
        incompleteDrives.clear();
        if (part.getUntilMillis() < millis(range.getLast())) {
            return Optional.of(new Progress(range, part.getUntilMillis(), answered));
        }
        if (answered) {
            var _ = callOnce(() -> census.finishAuditRange(range));
        }
        return Optional.empty();
    }

    private static AuditRange withAbsentDrives(AuditRange range, ShardRange part, Set<DriveId> readable) {
        Set<String> absent = new HashSet<>(part.getDrivesMap().keySet());
        readable.forEach(drive -> absent.remove(drive.toString()));
        range.getAbsentDriveIdsList().forEach(absent::remove);
        return range.toBuilder().addAllAbsentDriveIds(absent).build();
    }

    private static Stream<ShardPlacement> placementsOn(DriveId drive, ShardRange part) {
        return IdBytesConverter.shards(RangeComparer.expectedOn(drive, part).getShardIdsList()).stream()
                .map(shard -> new ShardPlacement(drive, shard));
    }

    /** The catalogue ignores the shards of dead blobs. */
    private void report(DriveId drive, Set<ShardId> missing) {
        missing.stream().gather(Gatherers.windowFixed(SHARDS_PER_REPORT)).forEach(shards -> {
            if (placements.noteBroken(drive, shards, "audit") > 0) {
                incompleteDrives.add(drive);
            }
        });
    }
}
