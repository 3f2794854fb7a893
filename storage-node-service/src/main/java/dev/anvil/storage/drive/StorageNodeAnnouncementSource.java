package dev.anvil.storage.drive;

import dev.anvil.model.Disk;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.AdvertisedAddressResolver;
import dev.anvil.runtime.membership.AnnouncementSource;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeAnnouncement;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.engine.DriveStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/** Announces this node and its drives to membership, as soon as the port is known. */
final class StorageNodeAnnouncementSource implements AnnouncementSource, ApplicationListener<GrpcServerStartedEvent> {
    private final StorageSettings settings;
    private final String boundHost;
    private final LocalDrives drives;
    private final BooleanSupplier hasStarted;
    private volatile @Nullable HostPort address;

    StorageNodeAnnouncementSource(
            StorageSettings settings, String boundHost, LocalDrives drives, BooleanSupplier hasStarted) {
        this.settings = settings;
        this.boundHost = boundHost;
        this.drives = drives;
        this.hasStarted = hasStarted;
    }

    @Override
    public void onApplicationEvent(GrpcServerStartedEvent event) {
        if (event.getPort() <= 0) {
            // The in-process server has no port.
            return;
        }
        // The event's address is a formatted list of sockets, not a host name.
        address = AdvertisedAddressResolver.of(settings.publicAddress(), boundHost, event.getPort());
    }

    @Override
    public Optional<NodeAnnouncement> describe() {
        HostPort known = address;
        if (known == null) {
            return Optional.empty();
        }
        Map<DriveId, LocalDrive> all = drives.known();
        List<Disk> disks = all.values().stream()
                .flatMap(drive -> drive instanceof LocalDrive.Open open ? open.disk().stream() : Stream.empty())
                .toList();
        // Drives that are not open count too, so that a broken disk does not reduce the redundancy of new objects.
        List<DriveView> views = all.entrySet().stream()
                .map(drive -> view(drive.getKey(), drive.getValue(), disks))
                .sorted(Comparator.comparing(view -> !view.readable()))
                .toList();
        return Optional.of(new NodeAnnouncement(
                drives.node(), NodeRole.STORAGE, known, settings.zone(), views, !hasStarted.getAsBoolean()));
    }

    DriveView view(DriveId id, LocalDrive drive, List<Disk> disks) {
        return switch (drive) {
            case LocalDrive.Open open -> view(open, disks);
            case LocalDrive.Loading loading ->
                unreadable(id, drive, loading.load().describe(), !loading.hasFailed(), loading.catalogue());
            case LocalDrive.Refused refused -> unreadable(id, drive, refused.problem(), false, Optional.empty());
        };
    }

    private static DriveView unreadable(
            DriveId id, LocalDrive drive, String problem, boolean loading, Optional<UUID> catalogue) {
        return new DriveView(
                id,
                0,
                0,
                false,
                false,
                DriveView.UNKNOWN_DISK,
                new DriveView.Space(0, 0),
                new DriveView.Details(folder(drive), "", problem, Optional.empty(), loading, catalogue));
    }

    private DriveView view(LocalDrive.Open open, List<Disk> disks) {
        DriveStatus status = open.drive().status();
        // A failed drive still serves reads as a last resort, since parts of it may be readable.
        boolean healthy = status.failure().isEmpty();
        DiskSpeed speed = drives.speedOf(open.id());
        return new DriveView(
                open.id(),
                status.totalBytes(),
                status.usedBytes(),
                healthy && !status.isFull(),
                healthy,
                open.disk()
                        .map(disk -> SharedFileSystemDetector.diskId(disk, disks, drives.node()))
                        .orElse(DriveView.UNKNOWN_DISK),
                new DriveView.Space(
                        status.usableBytes(), status.garbageBytes(), status.indexBytes(), status.preparedBytes()),
                new DriveView.Details(
                        folder(open),
                        open.device(),
                        problem(status),
                        open.replaced(),
                        false,
                        open.drive().superblock().catalogue()),
                speed.latencyMicros(),
                speed.slow(),
                open.drive().isRotating());
    }

    private static String folder(LocalDrive drive) {
        return drive.folder().toAbsolutePath().normalize().toString();
    }

    static String problem(DriveStatus status) {
        if (status.failure().isPresent()) {
            // The message begins with the id of the drive, which operators do not need here.
            return status.failure().get().replaceFirst("^drive .*? has failed: ", "");
        }
        return !status.isFull()
                ? String.join("; ", status.warnings())
                : Stream.concat(Stream.of("the drive is full"), status.warnings().stream())
                        .collect(Collectors.joining("; "));
    }
}
