package dev.anvil.gateway.s3.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.catalogue.Usage;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.model.BucketName;
import dev.anvil.model.Quota;
import dev.anvil.model.RegionName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checks between authorization and handler. */
final class GatesTest {
    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createBucket() {
        gateway.send("PUT", "/photos");
        gateway.usage.everywhere = new Usage(3, 95);
        gateway.buckets.limit(new BucketName("photos"), new Bucket.Quotas(new Quota(100L, null), Quota.NONE));
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void quotaCountsSnapshotsButNoOtherHistory() {
        gateway.send("PUT", "/kept");
        gateway.buckets.limit(new BucketName("kept"), new Bucket.Quotas(new Quota(100L, null), Quota.NONE));
        gateway.usage.everywhere = new Usage(1, 10, 5_000, 85);

        assertThat(gateway.send("PUT", "/kept/a", "123456").code()).isEqualTo("QuotaExceeded");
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
