package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.bucket.ReplicationTarget;
import java.net.URI;

/** Converts the targets of replications, whose record validates the endpoint and hides the secret. */
public final class ReplicationProtoConverter {
    private ReplicationProtoConverter() {}

    public static dev.anvil.admin.v1.ReplicationTarget message(ReplicationTarget target) {
        return dev.anvil.admin.v1.ReplicationTarget.newBuilder()
                .setEndpoint(target.endpoint().toString())
                .setBucket(target.bucket())
                .setRegion(target.region())
                .setAccessKey(target.accessKey())
                .setSecretKey(target.secretKey())
                .setSameVersionIds(target.sameVersionIds())
                .build();
    }

    public static ReplicationTarget target(dev.anvil.admin.v1.ReplicationTarget message) {
        return new ReplicationTarget(
                URI.create(PostgresTextValidator.of("the endpoint", message.getEndpoint())),
                PostgresTextValidator.of("the bucket", message.getBucket()),
                PostgresTextValidator.of("the region", message.getRegion()),
                PostgresTextValidator.of("the access key", message.getAccessKey()),
                message.getSecretKey(),
                message.getSameVersionIds());
    }
}
