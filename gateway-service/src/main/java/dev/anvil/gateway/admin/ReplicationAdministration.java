package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.catalogue.peer.BucketProtoConverter;
import dev.anvil.catalogue.peer.ReplicationProtoConverter;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.model.BucketName;
import dev.anvil.runtime.failure.RequestArguments;
import java.util.function.BiFunction;

/** Checks or creates the bucket in the other store before the catalogue stores it as a target. */
final class ReplicationAdministration {
    private final AdminBackendClients backends;
    private final LocalAddressFilter addresses;
    private final BiFunction<ReplicationTarget, Boolean, ReplicationTarget> targetPreparer;

    ReplicationAdministration(
            AdminBackendClients backends,
            LocalAddressFilter addresses,
            BiFunction<ReplicationTarget, Boolean, ReplicationTarget> targetPreparer) {
        this.backends = backends;
        this.addresses = addresses;
        this.targetPreparer = targetPreparer;
    }

    Replication put(PutReplicationRequest request) {
        addresses.requirePermitted(request.getTarget().getEndpoint());
        Bucket bucket = backends.bucket(request.getBucket());
        boolean lock = BucketObjectLock.of(BucketProtoConverter.bucket(bucket)).isPresent();
        return backends.replications()
                .putReplication(request.toBuilder()
                        .setTarget(prepare(request.getTarget(), lock))
                        .build());
    }

    TenantReplicationTarget putTarget(TenantReplicationTarget request) {
        addresses.requirePermitted(request.getTarget().getEndpoint());
        // A wrong name must not leave a bucket in the other store.
        var _ = RequestArguments.read(request.getName(), BucketName::new);
        var _ = backends.tenant(request.getTenant());
        return backends.replications()
                .putReplicationTarget(request.toBuilder()
                        .setTarget(prepare(request.getTarget(), request.getObjectLock()))
                        .build());
    }

    private dev.anvil.admin.v1.ReplicationTarget prepare(dev.anvil.admin.v1.ReplicationTarget target, boolean lock) {
        return ReplicationProtoConverter.message(
                targetPreparer.apply(RequestArguments.read(target, ReplicationProtoConverter::target), lock));
    }
}
