package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.Node;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The node or the single drive that an operator has named.
 *
 * @param name for the audit log; empty if unknown
 * @param services those of a node; empty for a drive
 */
record DrainSubject(String id, String name, List<String> drives, List<Node> services) {
    /** Finds a drive by its id, or a node by its id, that of one of its services, or its name. */
    static Optional<DrainSubject> find(String named, ClusterView view) {
        for (Node owner : view.getNodesList()) {
            for (Drive drive : owner.getDrivesList()) {
                if (drive.getDriveId().equals(named)) {
                    return Optional.of(ofDrive(
                            named, drive.getFolder() + (owner.getName().isEmpty() ? "" : " of " + owner.getName())));
                }
            }
        }
        List<Node> withId = view.getNodesList().stream()
                .filter(service ->
                        service.getNodeId().equals(named) || nodeId(service).equals(named))
                .toList();
        List<Node> services = withId.isEmpty()
                ? view.getNodesList().stream()
                        .filter(service -> service.getName().equals(named))
                        .toList()
                : withId;
        if (named.isEmpty() || services.isEmpty()) {
            return Optional.empty();
        }
        if (services.stream().map(DrainSubject::nodeId).distinct().count() > 1) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.INVALID,
                    "AMBIGUOUS_NAME",
                    "several nodes have the name '" + named + "': give the id from `anvil admin nodes list`");
        }
        List<String> drives = services.stream()
                .flatMap(service -> service.getDrivesList().stream())
                .map(Drive::getDriveId)
                .distinct()
                .toList();
        Node first = services.getFirst();
        return Optional.of(
                new DrainSubject(withId.isEmpty() ? nodeId(first) : named, first.getName(), drives, services));
    }

    static DrainSubject ofDrive(String id, String name) {
        return new DrainSubject(id, name, List.of(id), List.of());
    }

    static String nodeId(Node service) {
        return service.getProcessNodeId().isEmpty() ? service.getNodeId() : service.getProcessNodeId();
    }

    boolean isDrive() {
        return services.isEmpty();
    }

    /** Returns the service that has this single drive. */
    Optional<Node> owner(ClusterView view) {
        return view.getNodesList().stream()
                .filter(node -> node.getDrivesList().stream()
                        .anyMatch(drive -> drive.getDriveId().equals(id)))
                .findFirst();
    }

    /** A node whose drives are all drained counts as drained itself, and gives up its part in the catalogue. */
    boolean isLastDrive(ClusterView view) {
        return owner(view)
                .filter(node -> node.getDrivesList().stream()
                        .map(Drive::getDriveId)
                        .allMatch(other ->
                                other.equals(id) || view.getDrainingDrivesList().contains(other)))
                .isPresent();
    }

    /** Returns the view after a drive was added to the node of this one, or returned to service there. */
    ClusterView withReplacement(ClusterView view, Drive added) {
        Node owner = owner(view).orElseThrow(() -> ServiceFailure.invalid("only a drive of a node can be replaced"));
        Map<String, Drive> byId = new LinkedHashMap<>();
        owner.getDrivesList().forEach(drive -> byId.put(drive.getDriveId(), drive));
        byId.merge(added.getDriveId(), added, (listed, _) -> listed.getWritable() ? listed : added);
        return view.toBuilder()
                .setNodes(
                        view.getNodesList().indexOf(owner),
                        owner.toBuilder().clearDrives().addAllDrives(byId.values()))
                .clearDrainingDrives()
                .addAllDrainingDrives(view.getDrainingDrivesList().stream()
                        .filter(drive -> !drive.equals(added.getDriveId()))
                        .toList())
                .build();
    }

    String drainCommand() {
        return "anvil admin " + (isDrive() ? "drives remove " : "nodes drain ") + id;
    }

    String removalCommand(boolean acceptLoss) {
        return "anvil admin " + (isDrive() ? "drives remove " : "nodes decommission ") + id
                + (acceptLoss ? " --accept-loss" : "");
    }

    String label() {
        return name.isEmpty() ? id : name + " (" + id + ")";
    }
}
