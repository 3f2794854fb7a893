package dev.anvil.gateway.protocol.s3.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.Usage;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.model.BucketName;
import dev.anvil.model.Quota;
import dev.anvil.model.RegionName;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.ShortPolicy;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checks between authorization and handler. */
final class GatesTest {
    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createBucket() {
        gateway.send("PUT", "/photos");
        gateway.metadata.usage = Usage.newBuilder().setObjects(3).setBytes(95).build();
        gateway.buckets.limit(new BucketName("photos"), new Bucket.Quotas(new Quota(100L, null), Quota.NONE));
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void quotaCountsSnapshotsAndMetadataButNoOtherHistory() {
        gateway.send("PUT", "/kept");
        gateway.buckets.limit(new BucketName("kept"), new Bucket.Quotas(new Quota(100L, null), Quota.NONE));
        gateway.metadata.usage = Usage.newBuilder()
                .setObjects(1)
                .setBytes(10)
                .setHistoryBytes(5_000)
                .setSnapshotBytes(80)
                .setMetadataBytes(5)
                .build();

        assertThat(gateway.send("PUT", "/kept/a", "123456").text())
                .contains("Snapshots and branches use 80 of these bytes, and metadata uses 5");
        assertThat(gateway.send("PUT", "/kept/a", "12345").code()).isEmpty();
    }

    @Test
    void acceptsUploadsWithinTheQuota() {
        assertThat(gateway.send("PUT", "/photos/cat", "meow").status()).isEqualTo(200);
    }

    @Test
    void refusesUploadsBeyondTheQuota() {
        Reply reply = gateway.send("PUT", "/photos/dog", "bow wow");
        assertThat(reply.status()).isEqualTo(403);
        assertThat(reply.code()).isEqualTo("QuotaExceeded");
        assertThat(reply.text())
                .contains("bucket 'photos' would exceed its quota of 100 bytes (used: 95, requested: 7)");
        assertThat(gateway.send("GET", "/photos/dog").status()).isEqualTo(404);
    }

    @Test
    void aFalseOrMissingLengthDoesNotPassTheQuota() {
        assertThat(gateway.send("PUT", "/photos/dog", "bow wow", "x-amz-decoded-content-length", "0")
                        .code())
                .isEqualTo("QuotaExceeded");
        assertThat(gateway.send("PUT", "/photos/dog", "bow wow", "content-length", "", "transfer-encoding", "chunked")
                        .code())
                .isEqualTo("QuotaExceeded");

        assertThat(gateway.send("GET", "/photos/dog").status()).isEqualTo(404);
        gateway.drives.awaitEmpty();
    }

    @Test
    void overwritingWithinTheQuotaCannotFillTheDrives() {
        gateway.buckets.limit(new BucketName("photos"), new Bucket.Quotas(Quota.NONE, new Quota(500_000L, null)));
        // Without a length, no upload is refused before it is on the drives.
        Supplier<String> upload = () -> gateway.send(
                        "PUT", "/photos/dog", "x".repeat(450_000), "content-length", "", "transfer-encoding", "chunked")
                .code();
        gateway.metadata.usage = Usage.getDefaultInstance();

        assertThat(Stream.generate(upload).limit(6)).startsWith("").contains("SlowDown");
    }

    @Test
    void aCopyOfBytesThatDoNotCountForTheTenantMustFit() {
        gateway.as(MemoryGateway.user("globex", new ShortPolicy("*", "*")));
        gateway.send("PUT", "/shared");
        gateway.send("PUT", "/shared/cat", "meow");
        gateway.send("PUT", "/shared?policy", """
                {"Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:Get*",
                "Resource":"arn:aws:s3:::shared/*"}]}""");
        gateway.send("PUT", "/shared/dog", "bow wow");
        gateway.as(MemoryGateway.user("acme", new ShortPolicy("*", "*")));

        assertThat(gateway.send("PUT", "/photos/dog", "x-amz-copy-source", "shared/dog")
                        .code())
                .isEqualTo("QuotaExceeded");
        assertThat(gateway.send("PUT", "/photos/cat", "x-amz-copy-source", "shared/cat")
                        .code())
                .isEmpty();
    }

    @Test
    void objectLockKeepsToTheLimitOfTheTenant() {
        String rule = """
                <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>
                <Mode>COMPLIANCE</Mode><Days>DAYS</Days></DefaultRetention></Rule></ObjectLockConfiguration>""";
        String late = "2100-01-01T00:00:00Z";
        gateway.send("PUT", "/vault", "x-amz-bucket-object-lock-enabled", "true");
        gateway.send("PUT", "/vault?object-lock", rule.replace("DAYS", "31"));
        gateway.send("PUT", "/vault/old", "x");
        gateway.buckets.limit(
                new BucketName("vault"),
                new Bucket.Quotas(Quota.NONE, Quota.NONE, new RetentionLimits(null, Duration.ofDays(30))));

        assertThat(List.of(
                        gateway.send("PUT", "/vault/new", "x"),
                        gateway.send(
                                "PUT",
                                "/vault/new",
                                "x",
                                "x-amz-object-lock-mode",
                                "COMPLIANCE",
                                "x-amz-object-lock-retain-until-date",
                                late),
                        gateway.send(
                                "PUT",
                                "/vault/old?retention",
                                "<Retention><Mode>COMPLIANCE</Mode><RetainUntilDate>" + late
                                        + "</RetainUntilDate></Retention>"),
                        gateway.send("PUT", "/vault?object-lock", rule.replace("DAYS", "32"))))
                .allSatisfy(reply -> assertThat(reply.text()).contains("locks: 30d"));

        assertThat(gateway.send("PUT", "/vault?object-lock", rule.replace("DAYS", "30"))
                        .code())
                .isEmpty();
        assertThat(gateway.send("PUT", "/vault/new", "x").code()).isEmpty();
    }

    @Test
    void servesRequestsWithoutDataOverQuota() {
        assertThat(gateway.send("GET", "/photos?list-type=2").status()).isEqualTo(200);
        assertThat(gateway.send("DELETE", "/photos/cat").status()).isEqualTo(204);
    }

    @Test
    void redirectsToTheRegionOfTheBucket() {
        gateway.buckets.moveTo(new RegionName("us-west-2"), new BucketName("photos"));
        Reply reply = gateway.send("GET", "/photos/cat");
        assertThat(reply.status()).isEqualTo(301);
        assertThat(reply.code()).isEqualTo("PermanentRedirect");
        assertThat(reply.headers()).containsEntry("x-amz-bucket-region", "us-west-2");
        assertThat(gateway.send("GET", "/photos?location").status()).isEqualTo(200);
    }

    @Test
    void verifiesTheTenantInABucketName() {
        gateway.send("PUT", "/photos");
        gateway.send("PUT", "/photos/cat", "meow");
        assertThat(gateway.send("GET", "/acme:photos/cat").text()).isEqualTo("meow");
        assertThat(gateway.send("GET", "/:photos/cat").text()).isEqualTo("meow");
        assertThat(gateway.send("GET", "/globex:photos/cat").code()).isEqualTo("NoSuchBucket");
        assertThat(gateway.send("PUT", "/globex:videos").code()).isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/acme:videos").status()).isEqualTo(200);
    }
}
