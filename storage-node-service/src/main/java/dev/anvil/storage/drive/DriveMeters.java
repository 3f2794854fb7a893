package dev.anvil.storage.drive;

import dev.anvil.model.DriveId;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.DriveStatus;
import dev.anvil.storage.engine.disk.DiskBudget;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.search.Search;
import java.util.HashSet;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.springframework.stereotype.Component;

/** Publishes the metrics of each drive. */
@Component
final class DriveMeters implements MeterBinder {
    private final LocalDrives drives;

    DriveMeters(LocalDrives drives) {
        this.drives = drives;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Set<DriveId> opened = new HashSet<>();
        Set<DriveId> known = new HashSet<>();
        drives.observe(() -> {
            unbindFormerDrives(registry, opened, known);
            bindNewDrives(registry, opened, known);
        });
    }

    /** The gauges of a replaced drive would be NaN for ever, and so would every sum over the drives. */
    private void unbindFormerDrives(MeterRegistry registry, Set<DriveId> opened, Set<DriveId> known) {
        Set<DriveId> former = new HashSet<>(known);
        former.removeAll(drives.known().keySet());
        for (DriveId id : former) {
            Search.in(registry).tag("drive", id.toString()).gauges().forEach(registry::remove);
        }
        opened.removeAll(former);
        known.removeAll(former);
    }

    private void bindNewDrives(MeterRegistry registry, Set<DriveId> opened, Set<DriveId> known) {
        for (LocalDrive.Open open : drives.open()) {
            if (!opened.add(open.id())) {
                continue;
            }
            loadGauge(registry, open.id(), "anvil.storage.drive.queue", DiskBudget.Load::queue);
            loadGauge(
                    registry,
                    open.id(),
                    "anvil.storage.drive.latency.seconds",
                    load -> load.latency().toNanos() / 1e9);
            gauge(registry, open, "anvil.storage.drive.shards", DriveStatus::shards);
            gauge(registry, open, "anvil.storage.drive.live.bytes", DriveStatus::liveBytes);
            gauge(registry, open, "anvil.storage.drive.used.bytes", DriveStatus::usedBytes);
            gauge(registry, open, "anvil.storage.drive.usable.bytes", DriveStatus::usableBytes);
            gauge(registry, open, "anvil.storage.drive.index.bytes", DriveStatus::indexBytes);
            gauge(registry, open, "anvil.storage.drive.segments", DriveStatus::segments);
            gauge(registry, open, "anvil.storage.drive.deletion.records", DriveStatus::deletionRecords);
            counter(registry, open.id(), "anvil.storage.drive.corruptions", DriveStatus::corruptions);
            gauge(registry, open, "anvil.storage.drive.quarantined", DriveStatus::quarantined);
            counter(registry, open.id(), "anvil.storage.drive.scrubbed.bytes", DriveStatus::scrubbedBytes);
            gauge(
                    registry,
                    open,
                    "anvil.storage.drive.scrubbed.timestamp.seconds",
                    status -> status.scrubbed().getEpochSecond());
            gauge(
                    registry,
                    open,
                    "anvil.storage.drive.wiped.timestamp.seconds",
                    status -> status.wipedUntil().getEpochSecond());
        }
        for (DriveId id : drives.known().keySet()) {
            if (known.add(id)) {
                stateGauge(registry, id, "anvil.storage.drive.failed", drive -> drive.hasFailed() ? 1 : 0);
                stateGauge(registry, id, "anvil.storage.drive.loaded.ratio", DriveMeters::loadedRatio);
                stateGauge(
                        registry,
                        id,
                        "anvil.storage.drive.slow",
                        _ -> drives.speedOf(id).slow() ? 1 : 0);
            }
        }
    }

    private static double loadedRatio(LocalDrive drive) {
        return switch (drive) {
            case LocalDrive.Open _ -> 1;
            case LocalDrive.Loading loading -> Math.min(99, loading.load().percent()) / 100.0;
            case LocalDrive.Refused _ -> 0;
        };
    }

    private void stateGauge(MeterRegistry registry, DriveId id, String name, ToDoubleFunction<LocalDrive> value) {
        Gauge.builder(name, drives, localDrives -> {
                    LocalDrive drive = localDrives.known().get(id);
                    return drive == null ? Double.NaN : value.applyAsDouble(drive);
                })
                .tag("drive", id.toString())
                .register(registry);
    }

    private void gauge(MeterRegistry registry, LocalDrive.Open open, String name, ToDoubleFunction<DriveStatus> value) {
        openGauge(registry, open.id(), name, drive -> value.applyAsDouble(drive.status()));
    }

    private void counter(MeterRegistry registry, DriveId id, String name, ToDoubleFunction<DriveStatus> value) {
        FunctionCounter.builder(
                        name,
                        drives,
                        all -> all.known().get(id) instanceof LocalDrive.Open open
                                ? value.applyAsDouble(open.drive().status())
                                : 0)
                .tag("drive", id.toString())
                .register(registry);
    }

    private void loadGauge(MeterRegistry registry, DriveId id, String name, ToDoubleFunction<DiskBudget.Load> value) {
        openGauge(
                registry, id, name, drive -> value.applyAsDouble(drive.budget().load()));
    }

    /** Looks up the drive by id, because reopening a failed drive creates a new object. */
    private void openGauge(MeterRegistry registry, DriveId id, String name, ToDoubleFunction<Drive> value) {
        stateGauge(
                registry,
                id,
                name,
                drive -> drive instanceof LocalDrive.Open open ? value.applyAsDouble(open.drive()) : Double.NaN);
    }
}
