package dev.anvil.gateway.backend.cluster;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.metadata.v1.DropOldestHistoryRequest;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc.HistoryCatalogueBlockingStub;
import dev.anvil.model.DriveId;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import io.grpc.Channel;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Takes the space that writes need from the history and the backups. Only a write starts this, so a deletion never
 * costs history, however full the drives are. See docs/adr/0067-headroom.md.
 *
 * <p>Deleted history gives its space back only after a delay. Each drive therefore has a <em>headroom</em>, which takes
 * the writes meanwhile. The guard compares the size of each write with a {@link Forecast}:
 *
 * <ol>
 *   <li>If the write leaves the headroom untouched, nothing happens.
 *   <li>If it fits but uses the headroom, the guard asks the catalogue to delete the oldest history, at most once a
 *       second. The write does not wait for that space.
 *   <li>If it does not fit, the guard asks for the missing space, and the write waits for up to {@link #MAX_WAIT}. It
 *       is then attempted in any case.
 *   <li>If it lacks more than the headroom and {@link #TRUSTED_BYTES}, its client must first send the missing bytes.
 *       The guard then asks for the space and refuses this attempt, so that a retry can succeed.
 * </ol>
 *
 * <p>A refused write gets {@code SlowDown} while space is being freed, and 507 otherwise. Thread-safe. The forecast is
 * calculated once for each view of the cluster.
 */
@Component
public final class HistorySpaceGuard {
    private static final Logger LOG = LoggerFactory.getLogger(HistorySpaceGuard.class);
    private static final Duration DROP_WAIT = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /**
     * How long a write waits for space: less than the 30 seconds after which AWS's SDKs give up. Each retry waits
     * again.
     */
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    /**
     * Only this many writes wait for space at once, because they keep their permits, which reads and deletions need.
     */
    private static final int MAX_WAITING = 16;

    /** A full drive frees thinly spread garbage only until it has this much free space. */
    private static final long SEGMENT_BYTES = 64L << 20;

    /**
     * A write that lacks more than this, and more than the headroom, must send the missing bytes before history is
     * deleted for it. Otherwise a client could delete the history just by declaring a large length.
     */
    private static final long TRUSTED_BYTES = 16L << 20;

    /** The largest blob. */
    private static final long MAX_BYTES = 5L << 30;

    /**
     * How many bytes of objects fit, according to one view of the cluster.
     *
     * @param now what fits at once
     * @param soon what fits after compaction, and when absent nodes are back. Absent nodes count because deleted
     *     history would not return with them
     * @param headroom what fits into the headroom of the drives; 0 if space is ample, or if too few drives work
     */
    private record Forecast(ClusterView view, PlacementView drives, long now, long soon, long headroom) {}

    private final Supplier<ClusterView> views;
    private final PlacementViewSource placement;
    private final HistoryCatalogueBlockingStub history;
    private final InstantSource clock;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private final AtomicLong lastEarlyDrop = new AtomicLong(-1);
    private @Nullable Forecast latest;

    public HistorySpaceGuard(
            Supplier<ClusterView> views, PlacementViewSource placement, Channel metadata, InstantSource clock) {
        this.views = views;
        this.placement = placement;
        this.history = HistoryCatalogueGrpc.newBlockingStub(metadata);
        this.clock = clock;
    }

    /**
     * Restores the headroom that a write uses. If the write does not fit, it waits for space that is being freed.
     *
     * @param content opened only if the write is refused
     */
    public void makeRoom(long bytes, Supplier<InputStream> content) throws IOException {
        if (bytes == 0 || bytes > MAX_BYTES) {
            return;
        }
        Forecast forecast = forecast();
        long missing = bytes - forecast.soon();
        if (forecast.headroom() > 0 && missing > Math.max(forecast.headroom(), TRUSTED_BYTES) && !isOnItsWay(missing)) {
            // The space returns too late for this attempt, which only shows that the declared content exists.
            try (InputStream proof = content.get()) {
                proof.skipNBytes(missing);
            }
            awaitFreeSpace(bytes);
            throw refusal(isFreeing(bytes, forecast()), new IOException("the drives lack " + missing + " bytes"));
        }
        if (bytes > forecast.now()) {
            awaitFreeSpace(bytes);
        } else {
            restoreHeadroom(bytes);
        }
    }

    /** Deletes history if a write of this size would use the headroom. Does not wait until the space is free. */
    public void restoreHeadroom(long bytes) {
        Forecast forecast = forecast();
        if (forecast.headroom() > 0
                && bytes + forecast.headroom() > forecast.soon()
                && !forecast.view().settling()) {
            long second = clock.instant().getEpochSecond();
            if (lastEarlyDrop.getAndSet(second) != second) {
                // A history of less than half the headroom stays until a write does not fit, because its deletion would
                // not keep later writes from waiting.
                boolean _ = drop(bytes + forecast.headroom() - forecast.soon(), forecast.headroom() / 2);
            }
        }
    }

    private void awaitFreeSpace(long bytes) throws InterruptedIOException {
        if (!waiting.tryAcquire()) {
            return;
        }
        try {
            Instant start = clock.instant();
            Forecast forecast = forecast();
            while (bytes > forecast.now()
                    && isFreeing(bytes, forecast)
                    && Duration.between(start, clock.instant()).abs().compareTo(MAX_WAIT) < 0) {
                Thread.sleep(PAUSE);
                forecast = forecast();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for free space");
        } finally {
            waiting.release();
        }
    }

    /** Returns the answer to a write that full drives have refused. Clients retry it if space is being freed. */
    public ServiceFailure refusal(long bytes, Throwable cause) {
        return refusal(bytes <= MAX_BYTES && isFreeing(bytes, correctForecast(bytes)), cause);
    }

    private static ServiceFailure refusal(boolean freeing, Throwable cause) {
        return freeing
                ? RefusalReason.LIMIT_EXCEEDED.failure("space is being freed: try again", cause)
                : RefusalReason.STORAGE_FULL.failure("the drives are full", cause);
    }

    /**
     * Lowers the forecast after the drives have refused a write, because they know their space better than the view
     * does. A retry of the write therefore waits for the next view.
     */
    private synchronized Forecast correctForecast(long refusedBytes) {
        Forecast forecast = forecast();
        long error = Math.max(0, forecast.now() - refusedBytes + 1);
        latest = new Forecast(
                forecast.view(),
                forecast.drives(),
                forecast.now() - error,
                forecast.soon() - error,
                forecast.headroom());
        return latest;
    }

    private boolean isFreeing(long bytes, Forecast forecast) {
        long missing = bytes - forecast.soon();
        // Without any headroom, too few drives work, and no deletion would let the write succeed.
        boolean freeing = forecast.headroom() > 0
                && (missing <= 0 || drop(missing + forecast.headroom(), missing) || isCompacting(bytes, forecast));
        return freeing || fitsOnEmptierDrives(bytes, forecast);
    }

    /**
     * Returns whether enough drives have clearly more free space than the fullest one. A write fails if several of its
     * drives become full at once, and its retry uses the other drives from the next view on.
     */
    private static boolean fitsOnEmptierDrives(long bytes, Forecast forecast) {
        long leastFree = forecast.view()
                .up(NodeRole.STORAGE)
                .flatMap(node -> node.drives().stream())
                .filter(DriveView::readable)
                .mapToLong(drive -> drive.space().usableBytes())
                .min()
                .orElse(0);
        Map<DriveId, Long> emptier = UsableCapacity.freeBytes(
                forecast.view(),
                NodeState::mayAnswer,
                drive -> drive.space().usableBytes() - leastFree - bytes - SEGMENT_BYTES);
        return forecast.drives().withWritable(emptier.keySet()).acceptsBlobs();
    }

    /**
     * Returns whether a small write fits into the garbage that full drives are still compacting. The status has
     * promised that capacity, so the response 507 would come too early.
     */
    private static boolean isCompacting(long bytes, Forecast forecast) {
        Map<DriveId, Long> garbage = UsableCapacity.freeBytes(
                forecast.view(),
                NodeState::mayAnswer,
                drive -> drive.bytesUntilFull() - drive.space().usableBytes());
        return bytes <= SEGMENT_BYTES && bytes <= UsableCapacity.estimate(forecast.drives(), garbage);
    }

    /** Asks the catalogue whether this much space is already being freed, without deleting any history. */
    private boolean isOnItsWay(long bytes) {
        return drop(0, bytes);
    }

    private boolean drop(long bytes, long minBytes) {
        DropOldestHistoryRequest request = DropOldestHistoryRequest.newBuilder()
                .setBytes(bytes)
                .setMinBytes(Math.max(1, minBytes))
                .build();
        try {
            return callOnce(history, DROP_WAIT, stub -> stub.dropOldestHistory(request))
                    .getFreeSoon();
        } catch (ServiceFailure e) {
            LOG.warn("History cannot be deleted, so writes get only the space that is free: {}", e.message());
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the content of views would cost every write all drives.
    private synchronized Forecast forecast() {
        ClusterView view = views.get();
        PlacementView drives = placement.current();
        if (latest == null || latest.view() != view || latest.drives() != drives) {
            latest = forecast(view, drives);
        }
        return latest;
    }

    private static Forecast forecast(ClusterView view, PlacementView drives) {
        Map<DriveId, Long> ample =
                UsableCapacity.freeBytes(view, NodeState::mayAnswer, drive -> drive.bytesAboveHeadroom() - MAX_BYTES);
        if (drives.withWritable(ample.keySet()).acceptsBlobs()) {
            return new Forecast(view, drives, MAX_BYTES, MAX_BYTES, 0);
        }
        ToLongFunction<Map<DriveId, Long>> capacity = free -> UsableCapacity.estimate(drives, free);
        return new Forecast(
                view,
                drives,
                capacity.applyAsLong(UsableCapacity.freeBytes(
                        view, NodeState::mayAnswer, drive -> drive.space().usableBytes())),
                capacity.applyAsLong(
                        UsableCapacity.freeBytes(view, state -> state != NodeState.LOST, DriveView::freeBytes)),
                capacity.applyAsLong(UsableCapacity.freeBytes(view, NodeState::mayAnswer, DriveView::headroom)));
    }
}
