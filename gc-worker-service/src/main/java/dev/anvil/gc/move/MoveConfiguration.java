package dev.anvil.gc.move;

import dev.anvil.blob.BlobIo;
import dev.anvil.gc.audit.ShardPlacementClient;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.HealthyDriveSelector;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.membership.NodeState;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import(HealthyDriveSelector.class)
class MoveConfiguration {
    @Bean
    BlobMover blobMover(
            BlobCatalogue catalogue, BlobIo blobs, ShardPlacementClient placements, MembershipLink membership) {
        return new BlobMover(
                catalogue,
                blobs.repairer(),
                blobs.rewriter(),
                damage -> placements.noteBroken(
                        damage.shard().drive(), List.of(damage.shard().shard()), "move"),
                drive -> isInService(membership.current(), drive));
    }

    static boolean isInService(ClusterView view, DriveId id) {
        return !view.draining().contains(id)
                && view.nodeOf(id).filter(node -> node.state() == NodeState.UP && !node.unreachable()).stream()
                        .flatMap(node -> node.drives().stream())
                        .anyMatch(drive -> drive.id().equals(id) && drive.readable());
    }
}
