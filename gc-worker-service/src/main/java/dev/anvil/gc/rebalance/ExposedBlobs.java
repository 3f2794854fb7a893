package dev.anvil.gc.rebalance;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.placement.RebalanceDrive;
import dev.anvil.runtime.membership.ClusterView;
import io.grpc.Channel;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Asks the census for complete blobs that would not survive the loss of a node. */
@Component
final class ExposedBlobs {
    private final CensusCatalogueBlockingStub census;
    private final Supplier<ClusterView> views;

    ExposedBlobs(Channel metadata, Supplier<ClusterView> views) {
        this.census = CensusCatalogueGrpc.newBlockingStub(metadata);
        this.views = views;
    }

    /** Returns whether there are such blobs although the drives are in three or more nodes. */
    boolean existOn(List<RebalanceDrive> drives) {
        if (drives.stream().map(RebalanceDrive::node).distinct().count() < 3) {
            return false;
        }
        GetCensusRequest request = GetCensusRequest.newBuilder()
                .setDrives(CensusProtoConverter.message(DriveTopology.of(views.get())))
                .build();
        return callOnce(() -> census.getCensus(request)).getHistogramList().stream()
                .filter(group -> group.getCondition() == CensusGroup.Condition.COMPLETE)
                .anyMatch(group -> group.getSurvives().getNodes() == 0);
    }
}
