package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.DeliveryProtoConverter;
import dev.anvil.catalogue.queue.EventDelivery;
import dev.anvil.gateway.background.event.Subscriptions;
import dev.anvil.metadata.v1.LeaseDeliveryRequest;
import dev.anvil.metadata.v1.LeaseDeliveryResponse;
import dev.anvil.metadata.v1.SubscriptionCatalogueGrpc;
import dev.anvil.metadata.v1.SubscriptionCatalogueGrpc.SubscriptionCatalogueBlockingStub;
import io.grpc.Channel;
import java.time.Duration;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Component
final class GrpcSubscriptions implements Subscriptions {
    private final SubscriptionCatalogueBlockingStub stub;

    GrpcSubscriptions(Channel channel) {
        this.stub = SubscriptionCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public Optional<EventDelivery> lease(Duration wait) {
        LeaseDeliveryRequest request = LeaseDeliveryRequest.newBuilder()
                .setWaitMillis((int) wait.toMillis())
                .build();
        LeaseDeliveryResponse response =
                CatalogueCallExecutor.callOnce(stub, wait, catalogue -> catalogue.leaseDelivery(request));
        return response.hasLease() ? Optional.of(DeliveryProtoConverter.delivery(response)) : Optional.empty();
    }

    @Override
    public void report(EventDelivery.Report report) {
        var _ = CatalogueCallExecutor.callWithRetries(
                () -> stub.reportDelivery(DeliveryProtoConverter.message(report)));
    }
}
