package dev.anvil.standalone.peer;

import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.CreateBucketRequest;
import dev.anvil.api.v1.SetPublicAccessRequest;
import dev.anvil.client.GatewayConnection;
import dev.anvil.model.CommandFailure;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.setting.InitialBucket;
import io.grpc.StatusRuntimeException;
import java.util.List;

/** Creates the buckets that the settings name. Existing buckets keep their permissions. */
public record InitialBucketCreator(HostPort gateway, InitialTenantCreator.InitialAccessKey accessKey) {
    private static final String REGION_OF_THE_GATEWAY = "";

    public void create(List<InitialBucket> buckets) {
        if (buckets.isEmpty()) {
            return;
        }
        try (GatewayConnection connection =
                new GatewayConnection(gateway.host(), gateway.port(), false, accessKey.id(), accessKey.secret())) {
            buckets.forEach(bucket -> create(connection.buckets(), bucket));
        }
    }

    private static void create(BucketServiceBlockingStub server, InitialBucket bucket) {
        try {
            var _ = server.createBucket(CreateBucketRequest.newBuilder()
                    .setBucketName(bucket.name())
                    .setRegion(REGION_OF_THE_GATEWAY)
                    .build());
        } catch (StatusRuntimeException e) {
            if (GrpcStatusConverter.fromStatus(e).is(RefusalReason.BUCKET_ALREADY_OWNED)) {
                return;
            }
            throw new CommandFailure(
                    "the bucket '" + bucket.name() + "' cannot be created: "
                            + e.getStatus().getDescription(),
                    e);
        }
        if (bucket.publicRead()) {
            var _ = server.setPublicAccess(SetPublicAccessRequest.newBuilder()
                    .setBucketName(bucket.name())
                    .setPublic(true)
                    .setWithoutListing(!bucket.publicList())
                    .build());
        }
    }
}
