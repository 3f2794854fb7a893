package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.alert.AlertStore;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.history.MassDeletionFinder;
import dev.anvil.metadata.v1.AlertCatalogueGrpc;
import dev.anvil.metadata.v1.LeaseReceiverRequest;
import dev.anvil.metadata.v1.LeaseReceiverResponse;
import dev.anvil.metadata.v1.ListMassDeletionsRequest;
import dev.anvil.metadata.v1.ListMassDeletionsResponse;
import dev.anvil.metadata.v1.ListSharedFindingsRequest;
import dev.anvil.metadata.v1.ListSharedFindingsResponse;
import dev.anvil.metadata.v1.ShareFindingsRequest;
import dev.anvil.metadata.v1.ShareFindingsResponse;
import dev.anvil.runtime.message.UuidBytes;
import java.util.List;
import java.util.Optional;

@RegionalComponent
final class AlertCatalogueService extends UnaryGrpcService {
    private final AlertStore alerts;
    private final Optional<MassDeletionFinder> deletions;

    AlertCatalogueService(AlertStore alerts, Optional<MassDeletionFinder> deletions) {
        super(AlertCatalogueGrpc.getServiceDescriptor());
        this.alerts = alerts;
        this.deletions = deletions;
    }

    ShareFindingsResponse shareFindings(ShareFindingsRequest request) {
        alerts.share(
                read(request.getGatewayId(), UuidBytes::toUuid),
                PostgresTextValidator.of("the document", request.getDocument()));
        return ShareFindingsResponse.getDefaultInstance();
    }

    ListSharedFindingsResponse listSharedFindings(ListSharedFindingsRequest request) {
        return ListSharedFindingsResponse.newBuilder()
                .addAllDocuments(alerts.sharedWith(read(request.getGatewayId(), UuidBytes::toUuid)))
                .build();
    }

    ListMassDeletionsResponse listMassDeletions(ListMassDeletionsRequest request) {
        ListMassDeletionsResponse.Builder response = ListMassDeletionsResponse.newBuilder();
        for (MassDeletionFinder.Deletion deletion :
                deletions.map(MassDeletionFinder::find).orElse(List.of())) {
            response.addDeletionsBuilder()
                    .setTenant(deletion.tenant())
                    .setBucket(deletion.bucket())
                    .setUndoAt(deletion.undoAt())
                    .setObjects(deletion.objects());
        }
        return response.build();
    }

    LeaseReceiverResponse leaseReceiver(LeaseReceiverRequest request) {
        LeaseReceiverResponse.Builder response = LeaseReceiverResponse.newBuilder();
        alerts.lease(
                        PostgresTextValidator.of("the receiver", request.getReceiver()),
                        read(request.getGatewayId(), UuidBytes::toUuid),
                        PostgresTextValidator.of("the document", request.getDocument()))
                .ifPresent(response::setDocument);
        return response.build();
    }
}
