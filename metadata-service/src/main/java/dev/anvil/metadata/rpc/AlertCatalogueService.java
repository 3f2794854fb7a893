package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.alert.AlertStore;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.history.MassDeletionFinder;
import dev.anvil.metadata.v1.AlertCatalogueGrpc.AlertCatalogueImplBase;
import dev.anvil.metadata.v1.LeaseReceiverRequest;
import dev.anvil.metadata.v1.LeaseReceiverResponse;
import dev.anvil.metadata.v1.ListMassDeletionsRequest;
import dev.anvil.metadata.v1.ListMassDeletionsResponse;
import dev.anvil.metadata.v1.ListSharedFindingsRequest;
import dev.anvil.metadata.v1.ListSharedFindingsResponse;
import dev.anvil.metadata.v1.ShareFindingsRequest;
import dev.anvil.metadata.v1.ShareFindingsResponse;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnRegionalDatabase
final class AlertCatalogueService extends AlertCatalogueImplBase {
    private final AlertStore alerts;
    private final Optional<MassDeletionFinder> deletions;

    AlertCatalogueService(AlertStore alerts, Optional<MassDeletionFinder> deletions) {
        this.alerts = alerts;
        this.deletions = deletions;
    }

    @Override
    public void shareFindings(ShareFindingsRequest request, StreamObserver<ShareFindingsResponse> observer) {
        respond(observer, () -> {
            alerts.share(
                    read(request.getGatewayId(), UuidBytes::toUuid),
                    PostgresTextValidator.of("the document", request.getDocument()));
            return ShareFindingsResponse.getDefaultInstance();
        });
    }

    @Override
    public void listSharedFindings(
            ListSharedFindingsRequest request, StreamObserver<ListSharedFindingsResponse> observer) {
        respond(
                observer,
                () -> ListSharedFindingsResponse.newBuilder()
                        .addAllDocuments(alerts.sharedWith(read(request.getGatewayId(), UuidBytes::toUuid)))
                        .build());
    }

    @Override
    public void listMassDeletions(
            ListMassDeletionsRequest request, StreamObserver<ListMassDeletionsResponse> observer) {
        respond(
                observer,
                () -> ListMassDeletionsResponse.newBuilder()
                        .addAllDeletions(deletions.map(MassDeletionFinder::find).orElse(List.of()))
                        .build());
    }

    @Override
    public void leaseReceiver(LeaseReceiverRequest request, StreamObserver<LeaseReceiverResponse> observer) {
        respond(observer, () -> {
            LeaseReceiverResponse.Builder response = LeaseReceiverResponse.newBuilder();
            alerts.lease(
                            PostgresTextValidator.of("the receiver", request.getReceiver()),
                            read(request.getGatewayId(), UuidBytes::toUuid),
                            PostgresTextValidator.of("the document", request.getDocument()))
                    .ifPresent(response::setDocument);
            return response.build();
        });
    }
}
