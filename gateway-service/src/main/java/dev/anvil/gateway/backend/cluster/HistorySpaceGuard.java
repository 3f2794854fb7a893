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
 */
@Component
public final class HistorySpaceGuard {
    private static final Logger LOG = LoggerFactory.getLogger(HistorySpaceGuard.class);
    private static final Duration DROP_WAIT = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Less than the 30 seconds after which AWS's SDKs give up. Their retries wait again. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    /** Waiting writes keep their admission, so they must leave most permits to reads and deletions. */
    private static final int MAX_WAITING = 16;

    /** A full drive frees thinly spread garbage only until it has this much room. */
    private static final long SEGMENT_BYTES = 64L << 20;

    /** A declared length alone costs at most this much history, or one headroom, more than a write of one byte. */
    private static final long TRUSTED_BYTES = 16L << 20;

    /** The largest blob. */
    private static final long MAX_BYTES = 5L << 30;

    /**
     * Sizes of objects.
     *
     * @param soon what fits after compaction, and when absent nodes are back. History would not return with them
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
        Forecast room = forecast();
        long missing = bytes - room.soon();
        if (room.headroom() > 0 && missing > Math.max(room.headroom(), TRUSTED_BYTES) && !isOnItsWay(missing)) {
            // The space returns too late for this attempt, which only shows that the declared content exists.
            try (InputStream proof = content.get()) {
                proof.skipNBytes(missing);
            }
            awaitRoom(bytes);
            throw refusal(isFreeing(bytes, forecast()), new IOException("the drives lack " + missing + " bytes"));
        }
        if (bytes > room.now()) {
            awaitRoom(bytes);
        } else {
            restoreHeadroom(bytes);
        }
    }

    /** Does not wait for the space. */
    public void restoreHeadroom(long bytes) {
        Forecast room = forecast();
        if (room.headroom() > 0
                && bytes + room.headroom() > room.soon()
                && !room.view().settling()) {
            long second = clock.instant().getEpochSecond();
            if (lastEarlyDrop.getAndSet(second) != second) {
                // A small history would not keep later writes from waiting, so it stays until one does not fit.
                boolean _ = drop(bytes + room.headroom() - room.soon(), room.headroom() / 2);
            }
        }
    }

    private void awaitRoom(long bytes) throws InterruptedIOException {
        if (!waiting.tryAcquire()) {
            return;
        }
        try {
            Instant start = clock.instant();
            Forecast room = forecast();
            while (bytes > room.now()
                    && isFreeing(bytes, room)
                    && Duration.between(start, clock.instant()).abs().compareTo(MAX_WAIT) < 0) {
                Thread.sleep(PAUSE);
                room = forecast();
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

    /** The drives know better than the view that this does not fit. A retry therefore waits for the next view. */
    private synchronized Forecast correctForecast(long refusedBytes) {
        Forecast room = forecast();
        long error = Math.max(0, room.now() - refusedBytes + 1);
        latest = new Forecast(room.view(), room.drives(), room.now() - error, room.soon() - error, room.headroom());
        return latest;
    }

    private boolean isFreeing(long bytes, Forecast room) {
        long missing = bytes - room.soon();
        // Without any headroom, too few drives work, and no deletion would let the write succeed.
        boolean freeing = room.headroom() > 0
                && (missing <= 0 || drop(missing + room.headroom(), missing) || isCompacting(bytes, room));
        return freeing || fitsOnEmptierDrives(bytes, room);
    }

    /** A write fails if several of its drives become full at once. Its retry uses the others from the next view on. */
    private static boolean fitsOnEmptierDrives(long bytes, Forecast room) {
        long leastFree = room.view()
                .up(NodeRole.STORAGE)
                .flatMap(node -> node.drives().stream())
                .filter(DriveView::readable)
                .mapToLong(drive -> drive.space().usableBytes())
                .min()
                .orElse(0);
        Map<DriveId, Long> emptier = Room.freeBytes(
                room.view(),
                NodeState::mayAnswer,
                drive -> drive.space().usableBytes() - leastFree - bytes - SEGMENT_BYTES);
        return room.drives().withWritable(emptier.keySet()).acceptsBlobs();
    }

    /** Full drives slowly free the rest of the promised room, so 507 would come too early. */
    private static boolean isCompacting(long bytes, Forecast room) {
        Map<DriveId, Long> garbage = Room.freeBytes(
                room.view(),
                NodeState::mayAnswer,
                drive -> drive.bytesUntilFull() - drive.space().usableBytes());
        return bytes <= SEGMENT_BYTES && bytes <= Room.estimate(room.drives(), garbage);
    }

    /** Deletes nothing, because it asks for no bytes. */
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
                Room.freeBytes(view, NodeState::mayAnswer, drive -> drive.bytesAboveHeadroom() - MAX_BYTES);
        if (drives.withWritable(ample.keySet()).acceptsBlobs()) {
            return new Forecast(view, drives, MAX_BYTES, MAX_BYTES, 0);
        }
        ToLongFunction<Map<DriveId, Long>> room = free -> Room.estimate(drives, free);
        return new Forecast(
                view,
                drives,
                room.applyAsLong(Room.freeBytes(
                        view, NodeState::mayAnswer, drive -> drive.space().usableBytes())),
                room.applyAsLong(Room.freeBytes(view, state -> state != NodeState.LOST, DriveView::freeBytes)),
                room.applyAsLong(Room.freeBytes(view, NodeState::mayAnswer, DriveView::headroom)));
    }
}
