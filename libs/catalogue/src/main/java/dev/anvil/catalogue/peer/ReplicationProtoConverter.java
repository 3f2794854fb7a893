package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.catalogue.queue.UnreplicatedVersion;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.net.URI;
import java.time.Instant;

/** Converts the targets of replications and the versions that are to be copied. */
public final class ReplicationProtoConverter {
    private ReplicationProtoConverter() {}

    public static dev.anvil.metadata.v1.ReplicationTarget message(ReplicationTarget target) {
        return dev.anvil.metadata.v1.ReplicationTarget.newBuilder()
                .setEndpoint(target.endpoint().toString())
                .setBucket(target.bucket())
                .setRegion(target.region())
                .setAccessKey(target.accessKey())
                .setSecretKey(target.secretKey())
                .setSameVersionIds(target.sameVersionIds())
                .build();
    }

    public static ReplicationTarget target(dev.anvil.metadata.v1.ReplicationTarget message) {
        return new ReplicationTarget(
                URI.create(PostgresTextValidator.of("the endpoint", message.getEndpoint())),
                PostgresTextValidator.of("the bucket", message.getBucket()),
                PostgresTextValidator.of("the region", message.getRegion()),
                PostgresTextValidator.of("the access key", message.getAccessKey()),
                message.getSecretKey(),
                message.getSameVersionIds());
    }

    public static dev.anvil.metadata.v1.UnreplicatedVersion message(UnreplicatedVersion version) {
        return dev.anvil.metadata.v1.UnreplicatedVersion.newBuilder()
                .setBucketId(IdBytesConverter.of(version.bucket()))
                .setKey(version.key().value())
                .setPosition(version.position())
                .setVersionId(version.version().value())
                .setExisting(version.existing())
                .setSettingsOnly(version.settingsOnly())
                .setRestores(version.restores())
                .setAttempts(version.attempts())
                .setReplicationStartedMillis(version.replicationStarted().toEpochMilli())
                .build();
    }

    public static UnreplicatedVersion version(dev.anvil.metadata.v1.UnreplicatedVersion message) {
        return new UnreplicatedVersion(
                IdBytesConverter.bucket(message.getBucketId()),
                new ObjectKey(message.getKey()),
                message.getPosition(),
                new VersionId(message.getVersionId()),
                message.getExisting(),
                message.getSettingsOnly(),
                message.getRestores(),
                message.getAttempts(),
                Instant.ofEpochMilli(message.getReplicationStartedMillis()));
    }
}
