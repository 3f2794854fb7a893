package dev.anvil.cli.admin;

import dev.anvil.admin.v1.AddDriveRequest;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.ListLostDrivesRequest;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.ReleaseDriveRequest;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DriveList;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.status.NodeInfo;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for single drives. Each can be repeated after an interruption. */
@Command(
        name = "drives",
        description = "Add, replace and remove disks while the store runs.",
        footer = {
            "",
            "Examples:",
            "  anvil admin drives add /mnt/d7",
            "  anvil admin drives replace /mnt/d3 /mnt/d8 --node second",
            "  anvil admin drives remove /mnt/d3"
        })
final class DriveCommands {
    private static final String DRIVE = "The path, name or id of the drive from `anvil admin drives list`.";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final int MAX_POLLS = 120;

    record ListedDrive(String nodeId, String node, NodeInfo.Drive drive) {
        String label() {
            return "drive " + HumanReadableText.escaped(drive.location() + (node.isEmpty() ? "" : " of " + node));
        }
    }

    static final class NodeFilter {
        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "The name or id of the node, if there are several.")
        private String name = "";

        List<NodeInfo> nodes(AdminClient server) {
            List<NodeInfo> nodes = Listings.activeNodes(server).stream()
                    .filter(node -> !node.drives().isEmpty())
                    .filter(node -> name.isEmpty()
                            || node.nodeId().equals(name)
                            || node.label().equals(name))
                    .toList();
            if (nodes.isEmpty() && !name.isEmpty()) {
                throw new CommandFailure("there is no node '" + name + "' with drives: see `anvil admin nodes list`");
            }
            return nodes;
        }

        List<ListedDrive> drives(AdminClient server) {
            List<ListedDrive> drives = new ArrayList<>(drivesOf(nodes(server)));
            try {
                drives.addAll(name.isEmpty() ? lostDrives(server) : List.of());
            } catch (StatusRuntimeException e) {
                // The list is also needed while the catalogue is down.
                System.err.println(
                        "Lost drives cannot be listed: " + HumanReadableText.escaped(ErrorMessageFormatter.of(e)));
            }
            return drives;
        }

        ListedDrive find(AdminClient server, String drive) {
            String path = Path.of(drive).normalize().toString();
            List<ListedDrive> found = drivesOf(nodes(server)).stream()
                    .filter(listed -> listed.drive().driveId().equals(drive)
                            || listed.drive().folder().equals(path)
                            || listed.drive().folder().endsWith("/" + path))
                    .toList();
            return switch (found.size()) {
                case 0 ->
                    lostDrives(server).stream()
                            .filter(lost -> lost.drive().driveId().equals(drive))
                            .findAny()
                            .orElseThrow(() ->
                                    new CommandFailure("unknown drive '" + drive + "': see `anvil admin drives list`"));
                case 1 -> found.getFirst();
                default ->
                    throw new CommandFailure(found.size() + " drives match '" + drive
                            + "': add --node NODE, or give the id from `anvil admin drives list`");
            };
        }
    }

    static List<ListedDrive> drivesOf(List<NodeInfo> nodes) {
        return nodes.stream()
                .flatMap(node ->
                        node.drives().stream().map(drive -> new ListedDrive(node.nodeId(), node.label(), drive)))
                .toList();
    }

    /** These drives have no path, because their former one may belong to another drive now. */
    private static List<ListedDrive> lostDrives(AdminClient server) {
        String problem = "no node has it, but objects have shards on it";
        return server.nodes().listLostDrives(ListLostDrivesRequest.getDefaultInstance()).getDriveIdsList().stream()
                .map(id -> new ListedDrive(
                        "", "", new NodeInfo.Drive(id, "", "", id, NodeInfo.State.LOST, problem, 0, 0, 0, false)))
                .toList();
    }

    @Command(name = "list", description = "List the drives of all nodes, and the lost ones.")
    int list(@Mixin AdminCommandMixin admin, @Mixin NodeFilter filter) {
        return admin.run(filter::drives, drives -> {
            Table table = new Table("NODE", "PATH", "DEVICE", "STATE", "USED", "FREE", "ID", "PROBLEM");
            for (ListedDrive listed : drives) {
                NodeInfo.Drive drive = listed.drive();
                table.row(
                        listed.node(),
                        drive.folder(),
                        drive.device(),
                        drive.state(),
                        new HumanReadableBytes(drive.usedBytes()),
                        new HumanReadableBytes(drive.freeBytes()),
                        drive.driveId(),
                        drive.problem());
            }
            return table.render();
        });
    }

    @Command(
            name = "add",
            description = "Use empty disks as drives, or return a released or draining drive to service.")
    int add(
            @Mixin AdminCommandMixin admin,
            @Mixin NodeFilter filter,
            @Parameters(
                            paramLabel = "PATH",
                            arity = "1..*",
                            description = "Where the disk is mounted on its node, or a pattern such as /mnt/d{7...12}.")
                    List<String> paths)
            throws InterruptedException {
        List<String> folders =
                expand(String.join(",", paths)).stream().map(Path::toString).toList();
        return admin.run(
                server -> {
                    List<NodeInfo> nodes = filter.nodes(server);
                    if (nodes.size() != 1) {
                        throw new CommandFailure(nodes.size()
                                + " nodes could be meant: add --node with a name or id from `anvil admin nodes list`");
                    }
                    String node = nodes.getFirst().nodeId();
                    for (int i = 0; i < folders.size(); i++) {
                        var _ = server.nodes()
                                .addDrive(addition(admin, node, folders.get(i))
                                        .setDryRun(true)
                                        .addAllEarlierPaths(folders.subList(0, i))
                                        .build());
                    }
                    List<ListedDrive> added = new ArrayList<>();
                    for (String folder : folders) {
                        added.add(takeUp(admin, server, node, folder));
                    }
                    return added;
                },
                _ -> "existing objects spread over the drives in the background; `anvil status` shows the progress");
    }

    private static List<Path> expand(String paths) {
        try {
            return DriveList.expand(paths);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("invalid paths '" + paths + "': " + e.getMessage(), e);
        }
    }

    private static AddDriveRequest.Builder addition(AdminCommandMixin admin, String node, String path) {
        return AddDriveRequest.newBuilder().setNodeId(node).setPath(path).setConfirmation(admin.confirmLoss(path));
    }

    /** Returns when the cluster knows the drive, so that a following drain can count on it. */
    private static ListedDrive takeUp(AdminCommandMixin admin, AdminClient server, String node, String path)
            throws InterruptedException {
        String id = server.nodes().addDrive(addition(admin, node, path).build()).getDriveId();
        for (int poll = 0; poll < MAX_POLLS; poll++) {
            for (ListedDrive listed : drivesOf(Listings.activeNodes(server))) {
                if (listed.drive().driveId().equals(id) && listed.drive().isReadable()) {
                    if (listed.drive().state() == NodeInfo.State.DRAINING) {
                        var _ = server.nodes()
                                .setNodeState(SetNodeStateRequest.newBuilder()
                                        .setNodeId(id)
                                        .setState(NodeState.NODE_STATE_UP)
                                        .build());
                    }
                    System.err.println(listed.label() + " is in service");
                    return listed;
                }
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new CommandFailure(
                "the node has opened " + path + ", but it is still loading or does not work: see `anvil status`");
    }

    @Command(
            name = "replace",
            description = "Release a drive, so that an empty disk can be mounted in its place. With NEW_PATH, move its"
                    + " data to that disk instead, which keeps the redundancy.")
    int replace(
            @Mixin AdminCommandMixin admin,
            @Mixin NodeFilter filter,
            @Parameters(index = "0", paramLabel = "DRIVE", description = DRIVE) String drive,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "NEW_PATH",
                            description = "Where the new disk is mounted on the same node.")
                    @Nullable
                    String newPath,
            @Mixin ConsentMixin consent)
            throws InterruptedException {
        return admin.run(
                server -> {
                    ListedDrive old = filter.find(server, drive);
                    if (newPath == null) {
                        var _ = server.nodes()
                                .releaseDrive(ReleaseDriveRequest.newBuilder()
                                        .setDriveId(old.drive().driveId())
                                        .setDryRun(consent.isDryRun())
                                        .setLossConfirmation(
                                                admin.confirmLoss(old.drive().driveId()))
                                        .build());
                    } else if (Path.of(newPath)
                            .normalize()
                            .toString()
                            .equals(old.drive().folder())) {
                        throw new CommandFailure(
                                "leave out NEW_PATH to replace the disk at " + newPath + " in its place");
                    } else {
                        moveTo(newPath, old, admin, server, consent);
                    }
                    return old;
                },
                old -> consent.isDryRun()
                        ? "nothing was changed"
                        : newPath != null
                                ? removed(old)
                                : old.label()
                                        + " is released. Unmount it and mount an empty disk there,"
                                        + " and the repair begins.\n"
                                        + "`anvil admin drives add` with its path takes this back.");
    }

    @Command(
            name = "remove",
            description = "Move all data off a drive, and remove it for good. Says what that costs, and asks.")
    int remove(
            @Mixin AdminCommandMixin admin,
            @Mixin NodeFilter filter,
            @Parameters(paramLabel = "DRIVE", description = DRIVE) String drive,
            @Mixin ConsentMixin consent,
            @Mixin LossOptions loss)
            throws InterruptedException {
        return admin.run(
                server -> {
                    ListedDrive old = filter.find(server, drive);
                    if (loss.acceptsLoss()) {
                        loss.remove(old.drive().driveId(), old.label(), admin, server, consent);
                    } else {
                        Drain drain = new Drain(server, old.drive().driveId(), old.label());
                        if (drain.approve(admin, consent, Optional.empty())) {
                            drainAndRemove(drain, admin);
                        }
                    }
                    return old;
                },
                old -> consent.isDryRun() ? "nothing was changed" : removed(old));
    }

    /** All checks and the question come before the first change. */
    private static void moveTo(
            String path, ListedDrive old, AdminCommandMixin admin, AdminClient server, ConsentMixin consent)
            throws InterruptedException {
        Drive replacement = server.nodes()
                .addDrive(addition(admin, old.nodeId(), path).setDryRun(true).build())
                .getPreview();
        if (replacement.getDriveId().equals(old.drive().driveId())) {
            throw new CommandFailure(
                    path + " is not a new disk: the drive has moved there. `anvil admin drives add` takes it up");
        }
        Drain drain = new Drain(server, old.drive().driveId(), old.label());
        if (drain.approve(admin, consent, Optional.of(replacement))) {
            var _ = takeUp(admin, server, old.nodeId(), path);
            drainAndRemove(drain, admin);
        }
    }

    private static void drainAndRemove(Drain drain, AdminCommandMixin admin) throws InterruptedException {
        drain.setState(admin, NodeState.NODE_STATE_DRAINING);
        drain.awaitEmpty();
        drain.setState(admin, NodeState.NODE_STATE_DECOMMISSIONED);
    }

    private static String removed(ListedDrive old) {
        return old.label()
                + (old.drive().isGone()
                        ? " is removed."
                        : " is removed, and can be unmounted in a few seconds. Its files were not erased.");
    }
}
