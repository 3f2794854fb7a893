package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.queue.ReplicationRules;
import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.catalogue.queue.UnreplicatedVersion;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.net.URI;
import java.time.Instant;

/** Converts the targets of replications and the versions that are to be copied. */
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
                .setReplicationId(version.replication())
                .setEndpoint(version.endpoint())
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
                Instant.ofEpochMilli(message.getReplicationStartedMillis()),
                message.getReplicationId(),
                message.getEndpoint());
    }

    public static dev.anvil.metadata.v1.ReplicationRules message(ReplicationRules rules) {
        var message = dev.anvil.metadata.v1.ReplicationRules.newBuilder().setRole(rules.role());
        for (ReplicationRules.Rule rule : rules.rules()) {
            message.addRulesBuilder()
                    .setTarget(rule.target())
                    .setEnabled(rule.enabled())
                    .setPriority(rule.priority())
                    .setPrefix(rule.prefix())
                    .setDeleteMarkers(rule.deleteMarkers())
                    .setXml(rule.xml());
        }
        return message.build();
    }

    public static ReplicationRules rules(dev.anvil.metadata.v1.ReplicationRules message) {
        return new ReplicationRules(
                PostgresTextValidator.of("the role", message.getRole()),
                message.getRulesList().stream()
                        .map(rule -> new ReplicationRules.Rule(
                                PostgresTextValidator.of("the target", rule.getTarget()),
                                rule.getEnabled(),
                                rule.getPriority(),
                                PostgresTextValidator.of("the prefix", rule.getPrefix()),
                                rule.getDeleteMarkers(),
                                PostgresTextValidator.of("the rule", rule.getXml())))
                        .toList());
    }
}
