package dev.anvil.gc.move;

import dev.anvil.blob.BlobIoFactory;
import dev.anvil.gc.audit.ShardPlacementClient;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.membership.NodeState;
import java.util.List;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MoveSettings.class)
class MoveConfiguration {
    @Bean
    BlobMover blobMover(
            BlobCatalogue catalogue,
            BlobIoFactory blobs,
            ShardPlacementClient placements,
            MembershipLink membership,
            MoveSettings settings) {
        return new BlobMover(
                catalogue,
                blobs.repairer(),
                blobs.rewriter(),
                damage -> placements.noteDamage(damage.blob(), List.of(damage.slot()), "move"),
                drive -> membership
                        .current()
                        .nodeOf(drive)
                        .filter(node -> node.state() == NodeState.UP)
                        .isPresent(),
                settings.keep());
    }
}
