package dev.anvil.gateway.protocol.grpc;

import dev.anvil.api.v1.ListRequestsRequest;
import dev.anvil.api.v1.ListRequestsResponse;
import dev.anvil.api.v1.RequestServiceGrpc.RequestServiceImplBase;
import dev.anvil.metadata.v1.FindRequestsRequest;
import dev.anvil.metadata.v1.RecentTrafficGrpc;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficBlockingStub;
import dev.anvil.runtime.failure.RefusalReason;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

/** Shows a tenant its recent requests. */
@GrpcService
final class RecentRequestsGrpcService extends RequestServiceImplBase {
    /** Not an action of S3, so that policies with {@code s3:List*} do not include it. */
    private static final String PERMISSION = "anvil:ListRequests";

    private final RecentTrafficBlockingStub traffic;

    RecentRequestsGrpcService(Channel metadata) {
        this.traffic = RecentTrafficGrpc.newBlockingStub(metadata);
    }

    @Override
    public void listRequests(ListRequestsRequest request, StreamObserver<ListRequestsResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            ApiCaller caller = ApiCaller.current();
            // The requests concern the whole account, so a permission for some resources is not sufficient.
            if (!caller.allows(
                    PERMISSION, "arn:aws:iam::" + caller.user().tenant().accountId() + ":root")) {
                throw RefusalReason.ACCESS_DENIED.failure("this call needs the permission " + PERMISSION);
            }
            return traffic.findRequests(FindRequestsRequest.newBuilder()
                    .setTenantId(caller.user().tenant().id().toString())
                    .setFilter(request)
                    .build());
        });
    }
}
