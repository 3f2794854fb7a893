package dev.anvil.gateway.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.accesslog.GatewayAccessLogEntry;
import dev.anvil.gateway.security.accesslog.RecentRequest;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.Denial;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficImplBase;
import dev.anvil.metadata.v1.ReportRequestsRequest;
import dev.anvil.metadata.v1.ReportRequestsResponse;
import dev.anvil.metadata.v1.ReportedRequest;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.policy.ConditionContext;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryBudget;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RecentRequestReporterTest {
    private static final Caller.User CARLA = MemoryGateway.user("acme");
    private static final Bucket PHOTOS = new Bucket(
            BucketId.create(),
            new BucketName("photos"),
            CARLA.tenant().id(),
            CARLA.tenant().canonicalId(),
            "acme",
            MemoryGateway.REGION,
            MemoryGateway.START,
            Map.of(BucketSetting.POLICY.documentName(), """
                    {"Statement": [
                      {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::photos/x"},
                      {"Sid": "Secret", "Effect": "Deny", "Principal": "*", "Action": "s3:*",
                       "Resource": "arn:aws:s3:::photos/secret"}]}"""));

    private final List<ReportedRequest> received = new ArrayList<>();
    private final MemoryBudget budget = new MemoryBudget(512 << 20, 512 << 20);
    private final Server server = InProcessServerBuilder.forName("requests")
            .directExecutor()
            .addService(new RecentTrafficImplBase() {
                @Override
                public void reportRequests(
                        ReportRequestsRequest request, StreamObserver<ReportRequestsResponse> observer) {
                    received.addAll(request.getRequestsList());
                    observer.onNext(ReportRequestsResponse.getDefaultInstance());
                    observer.onCompleted();
                }
            })
            .build();
    private final ManagedChannel channel =
            InProcessChannelBuilder.forName("requests").build();
    private final RecentRequestReporter reporter =
            new RecentRequestReporter(channel, () -> MemoryGateway.START, budget);
    private final MemoryAccount memory = budget.accounts().getFirst();

    RecentRequestReporterTest() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private void add(Caller caller, int status, String key, @Nullable Denial denial) {
        add(caller, "::1", status, key, denial);
    }

    private void add(Caller caller, String client, int status, String key, @Nullable Denial denial) {
        GatewayAccessLogEntry entry =
                new GatewayAccessLogEntry("ID", client, "-", "GET", "/", "GetObject", status, "-", 0, 0, 0, denial);
        reporter.add(new RecentRequest(entry, caller, "", PHOTOS, "photos", key, "Credential=SECRET", List.of()));
    }

    private static Denial denialOfRead(Caller caller, String key) {
        Resource object = new Resource.OfObject(PHOTOS, new ObjectKey(key));
        RequiredPermission read = RequiredPermission.of(ShortAction.OBJECT_READ);
        return new Authorizer().denial(caller, read, object, ConditionContext.NONE);
    }

    private ReportedRequest denied(Caller caller, String key) {
        add(caller, 403, key, denialOfRead(caller, key));
        reporter.report();
        return received.getLast();
    }

    @Test
    void neitherSuccessesNorOtherCallersDisplaceADenial() {
        Caller flooding = new Caller.Anonymous();
        for (int i = 0; i < 1_000; i++) {
            add(MemoryGateway.user("tenant-" + i), 200, "cat", null);
            add(flooding, "192.0.2." + i % 256, 403, "cat", null);
        }
        assertThat(reporter.accepts(200, CARLA, "::1")).isFalse();
        assertThat(reporter.accepts(403, flooding, "198.51.100.1")).isFalse();

        denied(CARLA, "cat");

        assertThat(received).hasSize(RecentRequestReporter.MAX_PER_KIND + RecentRequestReporter.MAX_PER_CALLER + 1);
        assertThat(received).filteredOn(each -> each.getRequest().hasDenial()).hasSize(1);
        assertThat(reporter.accepts(200, CARLA, "::1")).isTrue();
    }

    @Test
    void anonymousClientDoesNotDisplaceThoseOfOtherAddresses() {
        Caller anonymous = new Caller.Anonymous();
        for (int i = 0; i < 1_000; i++) {
            add(anonymous, "192.0.2.66", 403, "flood", null);
            add(anonymous, "2001:db8:0:66:0:0:0:" + i, 403, "flood", null);
        }
        add(anonymous, "192.0.2.1", 403, "cat", null);
        add(anonymous, "2001:db8:0:1:0:0:0:1", 403, "cat", null);
        reporter.report();

        assertThat(received).hasSize(2 * RecentRequestReporter.MAX_PER_ANONYMOUS_ADDRESS + 2);
        assertThat(received)
                .filteredOn(each -> each.getRequest().getKey().equals("cat"))
                .hasSize(2);
        assertThat(reporter.accepts(403, anonymous, "192.0.2.66")).isTrue();
    }

    @Test
    void memoryIsLimitedAndReleasedAlsoIfTheReportFails() {
        for (int i = 0; i < 3_000; i++) {
            add(MemoryGateway.user("tenant-" + i), 402 + i % 2 - i % 3 * 100, "€".repeat(30_000), null);
        }
        assertThat(memory.usedBytes()).isBetween(1L, memory.maxBytes() / 2);

        server.shutdownNow();
        reporter.report();

        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void denialNamesTheStatementOrCanBeAllowed() {
        var explicit = denied(CARLA, "secret").getRequest().getDenial();
        assertThat(explicit.getReason()).isEqualTo("statement 2 (Secret) of the bucket policy");
        assertThat(explicit.getStatement()).startsWith("{\"Sid\":\"Secret\"").doesNotContain("Allow");
        assertThat(explicit.getAllowable()).isFalse();

        var implicit = denied(CARLA, "cat").getRequest().getDenial();
        assertThat(implicit.getAction()).isEqualTo("s3:GetObject");
        assertThat(implicit.getResource()).isEqualTo("arn:aws:s3:::photos/cat");
        assertThat(implicit.getAllowable()).isTrue();
    }

    @Test
    void otherTenantsLearnNothingAboutTheBucket() {
        Caller.User stranger = MemoryGateway.user("other");
        ReportedRequest request = denied(stranger, "secret");

        assertThat(request.getTenantId()).isEqualTo(stranger.tenant().id().toString());
        assertThat(request.getRequest().getDenial())
                .isEqualTo(denied(stranger, "cat").getRequest().getDenial());
        assertThat(request.toString()).doesNotContain("Secret");
        assertThat(denied(new Caller.Anonymous(), "cat").getTenantId())
                .isEqualTo(PHOTOS.tenant().toString());
    }

    @Test
    void anonymousCopyRevealsNothingAboutItsSourceToTheTenantOfItsTarget() {
        Caller.User stranger = MemoryGateway.user("other");
        Bucket target = new Bucket(
                BucketId.create(),
                new BucketName("inbox"),
                stranger.tenant().id(),
                stranger.tenant().canonicalId(),
                "other",
                MemoryGateway.REGION,
                MemoryGateway.START,
                Map.of());
        Caller anonymous = new Caller.Anonymous();
        for (String source : List.of("secret", "cat")) {
            GatewayAccessLogEntry entry = new GatewayAccessLogEntry(
                    "ID", "::1", "-", "PUT", "/", "CopyObject", 403, "-", 0, 0, 0, denialOfRead(anonymous, source));
            reporter.add(new RecentRequest(entry, anonymous, "", target, "inbox", "copy", "", List.of()));
        }
        reporter.report();
        assertThat(received.getFirst().getTenantId()).isEqualTo(target.tenant().toString());
        assertThat(received.getFirst().toString()).doesNotContain("Secret");
        assertThat(received.getFirst()).isEqualTo(received.getLast());

        assertThat(denied(anonymous, "secret").toString()).contains("Secret");
    }

    @Test
    void messagesAboutInvalidRequestsAreNotReported() {
        add(CARLA, 400, "cat", null);
        reporter.report();

        assertThat(received.getFirst().toString()).doesNotContain("SECRET");
    }
}
