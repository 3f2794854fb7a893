package dev.anvil.gateway.peer;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.peer.ReplicationProtoConverter;
import dev.anvil.catalogue.queue.ReplicationRules;
import dev.anvil.gateway.backend.catalogue.ReplicationRuleCatalogue;
import dev.anvil.metadata.v1.GetReplicationRulesRequest;
import dev.anvil.metadata.v1.PutReplicationRulesRequest;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc;
import dev.anvil.runtime.credential.AuditActorContext;
import io.grpc.Channel;
import java.time.Duration;
import org.springframework.stereotype.Component;

@Component
final class GrpcReplicationRuleCatalogue implements ReplicationRuleCatalogue {
    /** Starting a replication waits for the running commits, and stopping one deletes its queue. */
    private static final Duration CHANGE_WAIT = Duration.ofSeconds(40);

    private final ReplicationCatalogueGrpc.ReplicationCatalogueBlockingStub stub;

    GrpcReplicationRuleCatalogue(Channel channel) {
        this.stub = ReplicationCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public ReplicationRules get(Bucket bucket) {
        GetReplicationRulesRequest request = GetReplicationRulesRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(bucket.id()))
                .build();
        return ReplicationProtoConverter.rules(CatalogueCallExecutor.callOnce(() -> stub.getReplicationRules(request)));
    }

    @Override
    public void put(Bucket bucket, ReplicationRules rules, String caller) {
        PutReplicationRulesRequest request = PutReplicationRulesRequest.newBuilder()
                .setBucket(bucket.name().value())
                .setBucketId(IdBytesConverter.of(bucket.id()))
                .setRules(ReplicationProtoConverter.message(rules))
                .build();
        var _ = CatalogueCallExecutor.callOnce(
                stub.withInterceptors(AuditActorContext.clientInterceptor(caller)),
                CHANGE_WAIT,
                catalogue -> catalogue.putReplicationRules(request));
    }
}
