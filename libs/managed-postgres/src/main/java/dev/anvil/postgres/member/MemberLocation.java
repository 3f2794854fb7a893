package dev.anvil.postgres.member;

import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.Failover;
import dev.anvil.failover.MemberStatus;
import dev.anvil.failover.Roster;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The value of {@code anvil.location}, from which the metadata services learn where the members are. */
final class MemberLocation {
    /** Each change of the value makes all sessions read the settings. */
    private static final int SPACE_STEPS = 200;

    private final Path folder;
    private final FileStore store;
    private long freeBytes;

    MemberLocation(Path folder) throws IOException {
        this.folder = folder;
        this.store = Files.getFileStore(folder);
        this.freeBytes = store.getUsableSpace();
    }

    String of(Failover failover) throws IOException {
        if (Math.abs(store.getUsableSpace() - freeBytes) > store.getTotalSpace() / SPACE_STEPS) {
            freeBytes = store.getUsableSpace();
        }
        Roster roster = failover.roster();
        ObjectNode location = JsonNodeFactory.instance
                .objectNode()
                .put("host", failover.self().name())
                .put("address", failover.self().address())
                .put("folder", folder.toString())
                .put("freeBytes", freeBytes)
                .put("capacityBytes", store.getTotalSpace())
                .put("primaryProblem", problemOfPrimary(failover))
                .put("wantedStandbys", Roster.SIZE - 1);
        Set<String> current =
                failover.primaryStatus().map(MemberStatus.Primary::current).orElse(Set.of());
        ArrayNode members = location.putArray("members");
        for (CatalogueMember node : roster.listed()) {
            if (!roster.isPrimary(node.id())) {
                Optional<MemberStatus> status = failover.statusOf(node.id());
                members.addObject()
                        .put("slot", MemberServer.slot(node.id()))
                        .put("host", node.name())
                        .put("address", node.address())
                        .put("learner", !roster.isMember(node.id()))
                        .put("leaving", roster.isLeaving(node.id()))
                        .put("current", current.contains(node.id()))
                        .put(
                                "copying",
                                status.flatMap(MemberStatus::copyProgress).orElse(""))
                        .put("failure", status.map(MemberStatus::failure).orElse("it does not answer"))
                        .put("starting", status.filter(MemberStatus::starting).isPresent());
            }
        }
        return location.toString();
    }

    private static String problemOfPrimary(Failover failover) {
        MemberStatus own = failover.status();
        if (!own.failure().isEmpty()) {
            return own.failure();
        }
        if (failover.awaitsCheckpoint()) {
            return "its first checkpoint is outstanding, so a member that restarts may need a new copy";
        }
        return own.starting() ? "it is still starting" : "";
    }
}
