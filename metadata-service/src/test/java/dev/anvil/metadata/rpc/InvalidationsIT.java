package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.IamRequest;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc;
import dev.anvil.metadata.v1.Invalidation;
import dev.anvil.metadata.v1.InvalidationsGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.metadata.v1.WatchInvalidationsRequest;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Two replicas on the same databases. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@RunsIn(Level.CI)
class InvalidationsIT {
    private static final Invalidation EVERYTHING =
            Invalidation.newBuilder().setEverything(true).build();

    private final TestPostgres global = TestPostgres.empty();
    private final TestPostgres regional = TestPostgres.empty();
    private final RunningService one = RunningService.start(global, regional);
    private final RunningService other = RunningService.start(global, regional);

    @BeforeAll
    void tenant() throws InterruptedException {
        TenantCatalogueGrpc.newBlockingStub(one.channel())
                .createTenant(
                        CreateTenantRequest.newBuilder().setName("feeding").build());
        awaitListening(new Watcher(one), "one");
        awaitListening(new Watcher(other), "other");
    }

    /** A replica that does not listen yet would send its watchers `everything` later instead of the change. */
    private void awaitListening(Watcher watcher, String replica) throws InterruptedException {
        for (int attempt = 0; attempt < 100; attempt++) {
            Invalidation expected = Invalidation.newBuilder()
                    .setClientId(createUser(replica + "-listens-" + attempt))
                    .build();
            for (Invalidation heard = watcher.heard.poll(1, TimeUnit.SECONDS);
                    heard != null;
                    heard = watcher.heard.poll(200, TimeUnit.MILLISECONDS)) {
                if (heard.equals(expected)) {
                    return;
                }
            }
        }
        throw new AssertionError("replica " + replica + " does not hear of changes");
    }

    @AfterAll
    void stop() {
        one.close();
        other.close();
    }

    @Test
    void everyReplicaReportsAChange() throws InterruptedException {
        Watcher here = new Watcher(one);
        Watcher there = new Watcher(other);
        here.next(EVERYTHING);
        there.next(EVERYTHING);
        String clientId = createUser("heard");
        Invalidation change = Invalidation.newBuilder().setClientId(clientId).build();
        here.next(change);
        there.next(change);
    }

    @Test
    void deletedTenantInvalidatesItsIdentities() throws InterruptedException {
        TenantCatalogueGrpc.TenantCatalogueBlockingStub tenants = TenantCatalogueGrpc.newBlockingStub(one.channel());
        String tenant = tenants.createTenant(
                        CreateTenantRequest.newBuilder().setName("ending").build())
                .getTenantId();
        Watcher watcher = new Watcher(other);
        watcher.next(EVERYTHING);
        tenants.deleteTenant(DeleteTenantRequest.newBuilder().setName("ending").build());
        watcher.next(Invalidation.newBuilder().setTenantId(tenant).build());
    }

    /** Other tenants keep their cached credentials. */
    @Test
    void changeOfManyRolesInvalidatesTheirTenant() throws InterruptedException {
        Tenant tenant = TenantCatalogueGrpc.newBlockingStub(one.channel())
                .createTenant(CreateTenantRequest.newBuilder().setName("many").build());
        String policy = "arn:aws:iam::" + tenant.getAccountId() + ":policy/shared";
        callIam(tenant, "CreatePolicy", Map.of("PolicyName", "shared", "PolicyDocument", "{}"));
        for (int i = 0; i <= 100; i++) {
            callIam(
                    tenant,
                    "CreateRole",
                    Map.of("RoleName", "r" + i, "AssumeRolePolicyDocument", "{}", "PermissionsBoundary", policy));
        }
        Watcher watcher = new Watcher(other);
        watcher.next(EVERYTHING);
        callIam(
                tenant,
                "CreatePolicyVersion",
                Map.of("PolicyArn", policy, "PolicyDocument", "{}", "SetAsDefault", "true"));
        watcher.next(Invalidation.newBuilder().setTenantId(tenant.getTenantId()).build());
    }

    private void callIam(Tenant account, String action, Map<String, String> parameters) {
        assertThat(IdentityCatalogueGrpc.newBlockingStub(one.channel())
                        .callIam(IamRequest.newBuilder()
                                .setTenantId(account.getTenantId())
                                .setAction(action)
                                .putAllParameters(parameters)
                                .build())
                        .getErrorCode())
                .isEmpty();
    }

    @Test
    void interruptedStreamReportsAChangeOfEverything() throws InterruptedException {
        Watcher watcher = new Watcher(one);
        watcher.next(EVERYTHING);
        one.database(Schema.GLOBAL).sql("""
                        select pg_terminate_backend(pid) from pg_stat_activity
                        where datname = current_database() and pid <> pg_backend_pid()""").query(Boolean.class).list();
        watcher.next(EVERYTHING);
        String clientId = createUser("after-the-break");
        watcher.next(Invalidation.newBuilder().setClientId(clientId).build());
    }

    @Test
    void stoppingReplicaEndsItsStreams() throws Exception {
        RunningService ending = RunningService.start(global, regional);
        Watcher watcher = new Watcher(ending);
        watcher.next(EVERYTHING);
        ending.close();
        assertThat(watcher.ended.get(20, TimeUnit.SECONDS).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    private String createUser(String name) {
        return UserCatalogueGrpc.newBlockingStub(one.channel())
                .createUser(CreateUserRequest.newBuilder()
                        .setTenant("feeding")
                        .setName(name)
                        .build())
                .getUser()
                .getClientId();
    }

    private static final class Watcher implements StreamObserver<Invalidation> {
        private final BlockingQueue<Invalidation> heard = new LinkedBlockingQueue<>();
        private final CompletableFuture<Status> ended = new CompletableFuture<>();

        Watcher(RunningService service) {
            InvalidationsGrpc.newStub(service.channel())
                    .watchInvalidations(WatchInvalidationsRequest.getDefaultInstance(), this);
        }

        /** Ignores changes of other tests in between. */
        void next(Invalidation expected) throws InterruptedException {
            for (Invalidation change = heard.poll(20, TimeUnit.SECONDS);
                    !expected.equals(change);
                    change = heard.poll(20, TimeUnit.SECONDS)) {
                assertThat(change).as("a change before %s", expected).isNotNull();
            }
        }

        @Override
        public void onNext(Invalidation change) {
            heard.add(change);
        }

        @Override
        public void onError(Throwable failure) {
            ended.complete(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            ended.complete(Status.OK);
        }
    }
}
