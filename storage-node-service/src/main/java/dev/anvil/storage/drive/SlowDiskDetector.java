package dev.anvil.storage.drive;

import dev.anvil.model.DriveId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.StorageFailure;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Probes the disks of this node while they are in use, and compares each with its peers: the other disks of the node,
 * or else those of the cluster. {@link DiskSpeed} decides. Each probe has its own thread, because a disk may hang.
 */
@Component
final class SlowDiskDetector {
    private static final Logger LOG = LoggerFactory.getLogger(SlowDiskDetector.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** Probes continue for this long, so that several normal ones follow one that has waited for a spin-up. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(10);

    private static final int WAKE_UPS = 4;
    private static final long NAP_NANOS = 100_000;

    private record Round(Thread thread, long usedBytes) {}

    private final LocalDrives drives;
    private final Supplier<ClusterView> view;
    private final LongSupplier nanoClock;
    private final ThreadFactory threads;
    private final Map<Long, Round> rounds = new HashMap<>();

    @Autowired
    SlowDiskDetector(LocalDrives drives, Optional<Supplier<ClusterView>> view) {
        this(
                drives,
                view.orElse(() -> ClusterView.EMPTY),
                System::nanoTime,
                Thread.ofPlatform().daemon().name("disk-probe").factory());
    }

    SlowDiskDetector(LocalDrives drives, Supplier<ClusterView> view, LongSupplier nanoClock, ThreadFactory threads) {
        this.drives = drives;
        this.view = view;
        this.nanoClock = nanoClock;
        this.threads = threads;
    }

    void probeDisks() {
        List<DriveView> all = view.get().nodes().stream()
                .filter(node -> node.state().mayAnswer())
                .flatMap(node -> node.drives().stream())
                .filter(DriveView::readable)
                .toList();
        List<DriveView> own = all.stream()
                .filter(drive -> drives.find(drive.id()).isPresent())
                .toList();
        Map<Long, List<DriveView>> disks = own.stream().collect(Collectors.groupingBy(DriveView::diskId));
        rounds.keySet().retainAll(disks.keySet());
        disks.forEach((disk, onDisk) -> probeIfDue(
                disk,
                onDisk.stream()
                        .flatMap(drive -> drives.find(drive.id()).stream())
                        .toList(),
                (disks.size() > 1 ? own : all)
                        .stream().filter(other -> other.diskId() != disk).toList()));
    }

    private void probeIfDue(long disk, List<Drive> onDisk, List<DriveView> peers) {
        Round last = rounds.get(disk);
        // A slow disk is avoided, so only probes can show that it has recovered.
        boolean due = onDisk.stream()
                .anyMatch(drive -> drives.speedOf(idOf(drive)).slow()
                        || (!peers.isEmpty() && drive.budget().load().idle().compareTo(MAX_IDLE) < 0));
        if (due && (last == null || !last.thread().isAlive())) {
            long used = onDisk.stream()
                    .mapToLong(drive -> drive.status().usedBytes())
                    .sum();
            long written = last == null ? 0 : used - last.usedBytes();
            Thread thread = threads.newThread(() -> probe(onDisk, written, peers));
            thread.start();
            rounds.put(disk, new Round(thread, used));
        }
    }

    private void probe(List<Drive> onDisk, long writtenBytes, List<DriveView> peers) {
        DriveId id = idOf(onDisk.getFirst());
        List<Duration> latencies = peers.stream()
                .map(peer -> Duration.of(peer.latencyMicros(), ChronoUnit.MICROS))
                .filter(Duration::isPositive)
                .toList();
        try {
            DiskSpeed before = drives.speedOf(id);
            DiskSpeed speed = before.after(measure(onDisk.getFirst(), writtenBytes), latencies);
            onDisk.forEach(drive -> drives.setSpeed(idOf(drive), speed));
            if (speed.slow() && !before.slow()) {
                LOG.warn(
                        "Drive is much slower than its peers: {} needs {} ms for a flush",
                        id,
                        speed.latencyMicros() / 1_000);
            } else if (before.slow() && !speed.slow()) {
                LOG.info("Drive is no longer slow: {}", id);
            }
        } catch (IOException | StorageFailure e) {
            // The drive itself reports a disk that is full, broken or gone.
            LOG.debug("Cannot probe drive {}", id, e);
        }
    }

    private DiskSpeed.Probe measure(Drive drive, long writtenBytes) throws IOException {
        long accessesBefore = drive.budget().load().accesses();
        long began = nanoClock.getAsLong();
        drive.probe();
        long ended = nanoClock.getAsLong();
        long accesses = drive.budget().load().accesses() - accessesBefore;
        for (int i = 0; i < WAKE_UPS; i++) {
            LockSupport.parkNanos(NAP_NANOS);
        }
        return new DiskSpeed.Probe(
                Duration.ofNanos(ended - began),
                Duration.ofNanos(nanoClock.getAsLong() - ended),
                accesses,
                writtenBytes);
    }

    private static DriveId idOf(Drive drive) {
        return drive.superblock().drive();
    }

    @Bean
    BackgroundTask diskProbes() {
        return BackgroundTask.every(INTERVAL, "disk-probes", this::probeDisks);
    }
}
