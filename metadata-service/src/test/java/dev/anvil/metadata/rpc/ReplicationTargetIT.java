package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.DeleteReplicationRequest;
import dev.anvil.admin.v1.DeleteReplicationTargetRequest;
import dev.anvil.admin.v1.ListReplicationTargetsRequest;
import dev.anvil.admin.v1.ListReplicationsRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.ReplicationTarget;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.GetReplicationRulesRequest;
import dev.anvil.metadata.v1.GetReplicationTargetRequest;
import dev.anvil.metadata.v1.PutReplicationRulesRequest;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicationTargetIT {
    private final RunningService service = RunningService.shared();
    private final ReplicationCatalogueGrpc.ReplicationCatalogueBlockingStub replications =
            ReplicationCatalogueGrpc.newBlockingStub(service.channel());
    private final String tenant = RunningService.fresh("owner");
    private final Bucket bucket = bucketOfNewTenant(tenant);

    @Test
    void gatewaysGetTheSecretOfTheTargetAndTheNameOfTheBucket() {
        define("site", target("b", "old"));
        choose(bucket, "site");
        define("site", target("b", "new"));
        long id = service.database(Schema.GLOBAL)
                .sql("select replication_id from replication join bucket using (bucket_id) where name = ?")
                .param(bucket.getName())
                .query(Long.class)
                .single();

        assertThat(replications.getReplicationTarget(GetReplicationTargetRequest.newBuilder()
                        .setBucketId(bucket.getBucketId())
                        .setReplicationId(id)
                        .build()))
                .isEqualTo(target("b", "new").toBuilder()
                        .setSourceBucket(bucket.getName())
                        .build());
        assertThat(replications
                        .listReplicationTargets(ListReplicationTargetsRequest.getDefaultInstance())
                        .getTargetsList())
                .isNotEmpty()
                .allMatch(listed -> listed.getTarget().getSecretKey().isEmpty());
    }

    @Test
    void operatorAddsAndStopsEachReplicationAlone() {
        replicate("b");
        replicate("c");
        replicate("b");
        assertThat(endpoints()).containsExactly("https://b", "https://c");
        assertThatThrownBy(() -> stop("")).hasMessageContainingAll("several", "https://c/copies");
        stop("https://b/copies");
        assertThat(endpoints()).containsExactly("https://c");
    }

    @Test
    void tenantCannotChooseTheTargetOfAnother() {
        define("site", target("b", "secret"));
        Bucket foreign = bucketOfNewTenant(RunningService.fresh("other"));
        assertThatThrownBy(() -> choose(foreign, "site")).hasMessageContaining("no replication target 'site'");
    }

    @Test
    void tenantCannotStopTheReplicationOfAnOperator() {
        replicate("b");
        define("site", target("c", "secret"));
        choose(bucket, "site");
        assertThatThrownBy(() -> choose(bucket, "misspelt")).hasMessageContaining("misspelt");
        assertThat(endpoints()).containsExactly("https://b", "https://c");
        choose(bucket);
        assertThat(endpoints()).containsExactly("https://b");
    }

    @Test
    void targetInUseKeepsItsAddress() {
        define("site", target("b", "secret"));
        choose(bucket, "site");
        var deletion = DeleteReplicationTargetRequest.newBuilder()
                .setTenant(tenant)
                .setName("site")
                .build();
        assertThatThrownBy(() -> define("site", target("c", "secret"))).hasMessageContaining(bucket.getName());
        assertThatThrownBy(() -> replications.deleteReplicationTarget(deletion)).hasMessageContaining(bucket.getName());

        stop("site");
        assertThat(replications
                        .getReplicationRules(GetReplicationRulesRequest.newBuilder()
                                .setBucketId(bucket.getBucketId())
                                .build())
                        .getRulesList())
                .isEmpty();
        var _ = replications.deleteReplicationTarget(deletion);
    }

    private Bucket bucketOfNewTenant(String name) {
        String id = TenantCatalogueGrpc.newBlockingStub(service.channel())
                .createTenant(CreateTenantRequest.newBuilder().setName(name).build())
                .getTenantId();
        return BucketCatalogueGrpc.newBlockingStub(service.channel())
                .createBucket(CreateBucketRequest.newBuilder()
                        .setName(RunningService.fresh("photos"))
                        .setTenantId(id)
                        .putSettings("versioning", "Enabled")
                        .build());
    }

    private static ReplicationTarget target(String host, String secret) {
        return ReplicationTarget.newBuilder()
                .setEndpoint("https://" + host)
                .setBucket("copies")
                .setRegion("eu")
                .setAccessKey("key")
                .setSecretKey(secret)
                .build();
    }

    private void replicate(String host) {
        var stored = replications.putReplication(PutReplicationRequest.newBuilder()
                .setBucket(bucket.getName())
                .setTarget(target(host, "secret"))
                .build());
        assertThat(stored.getTarget().getSecretKey()).isEmpty();
    }

    private void define(String name, ReplicationTarget target) {
        var stored = replications.putReplicationTarget(TenantReplicationTarget.newBuilder()
                .setTenant(tenant)
                .setName(name)
                .setTarget(target)
                .build());
        assertThat(stored.getTarget().getSecretKey()).isEmpty();
    }

    private void choose(Bucket source, String... targets) {
        var request = PutReplicationRulesRequest.newBuilder()
                .setBucket(source.getName())
                .setBucketId(source.getBucketId());
        for (String target : targets) {
            request.getRulesBuilder().addRulesBuilder().setTarget(target).setEnabled(true);
        }
        var _ = replications.putReplicationRules(request.build());
    }

    private void stop(String target) {
        var _ = replications.deleteReplication(DeleteReplicationRequest.newBuilder()
                .setBucket(bucket.getName())
                .setTarget(target)
                .build());
    }

    /** Returns the stores of the replications that both databases have. */
    private List<String> endpoints() {
        return replications
                .listReplications(
                        ListReplicationsRequest.newBuilder().setLimit(200).build())
                .getReplicationsList()
                .stream()
                .filter(each -> each.getBucket().equals(bucket.getName()) && each.hasProgress())
                .map(each -> each.getTarget().getEndpoint())
                .toList();
    }
}
