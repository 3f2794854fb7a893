package dev.anvil.gateway.security.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.Usage;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.v1.UsageCatalogueGrpc;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.Quota;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.testkit.FakeChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class QuotaGuardTest {
    private static final int MIB = 1 << 20;

    private final AtomicLong now = new AtomicLong();
    private final Counted source = new Counted();
    private final QuotaGuard guard = new QuotaGuard(source.reader, now::get);

    private static final class Counted {
        private Usage usage = Usage.getDefaultInstance();
        private int questions;
        private boolean unavailable;

        private final UsageReader reader = new UsageReader(new FakeChannel()
                .on(UsageCatalogueGrpc.getGetBucketUsageMethod(), _ -> answer())
                .on(UsageCatalogueGrpc.getGetTenantUsageMethod(), _ -> answer()));

        private Usage answer() {
            questions++;
            if (unavailable) {
                throw ServiceFailure.unavailable("unavailable", new IllegalStateException());
            }
            return usage;
        }
    }

    private static Bucket bucket(Quota own, Quota ofTenant) {
        return new Bucket(
                BucketId.create(),
                new BucketName("photos"),
                TenantId.create(),
                "tenant",
                "c".repeat(64),
                "owner",
                new RegionName("eu-west-1"),
                Instant.EPOCH,
                Map.of(),
                new Bucket.Quotas(own, ofTenant));
    }

    private static Quota bytes(long max) {
        return new Quota(max, null);
    }

    private static Quota objects(long max) {
        return new Quota(null, max);
    }

    @Test
    void ignoresBucketsWithoutQuota() {
        guard.admit(bucket(Quota.NONE, Quota.NONE), 1, Long.MAX_VALUE);
        assertThat(source.questions).isZero();
    }

    @Test
    void estimatesUsageBetweenQueries() {
        Bucket bucket = bucket(bytes(100), Quota.NONE);
        source.usage = Usage.newBuilder().setObjects(1).setBytes(40).build();
        guard.admit(bucket, 1, 60);
        guard.confirm(bucket, 60);
        assertThatThrownBy(() -> guard.admit(bucket, 1, 1))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo("QUOTA_EXCEEDED"))
                .hasMessageContaining("bucket 'photos' would exceed its quota of 100 bytes (used: 100, requested: 1)");
        assertThat(source.questions).isEqualTo(1);
    }

    @Test
    void slowUploadsCannotUseTheSameFreeSpace() {
        Bucket bucket = bucket(Quota.NONE, bytes(100));
        guard.admit(bucket, 1, 90);
        now.addAndGet(Duration.ofSeconds(2).toNanos());
        guard.admit(bucket, 1, 90);

        guard.confirm(bucket, 90);

        assertThatThrownBy(() -> guard.confirm(bucket, 90)).hasMessageContaining("used: 90, requested: 90");
    }

    @Test
    void aHugeDeclaredLengthDoesNotOverflowTheEstimate() {
        source.usage = Usage.newBuilder().setObjects(1).setBytes(40).build();

        assertThatThrownBy(() -> guard.admit(bucket(bytes(100), Quota.NONE), 1, Long.MAX_VALUE))
                .hasMessageContaining("used: 40");
    }

    @Test
    void noticesFreedSpaceAfterASecond() {
        Bucket bucket = bucket(objects(1), Quota.NONE);
        source.usage = Usage.newBuilder().setObjects(1).setBytes(10).build();
        assertThatThrownBy(() -> guard.admit(bucket, 1, 1)).hasMessageContaining("1 objects (used: 1)");
        source.usage = Usage.getDefaultInstance();
        now.addAndGet(Duration.ofSeconds(2).toNanos());
        assertThatCode(() -> guard.admit(bucket, 1, 1)).doesNotThrowAnyException();
    }

    @Test
    void tenantQuotaCoversAllBuckets() {
        source.usage = Usage.newBuilder().setObjects(5).setBytes(50).build();
        assertThatThrownBy(() -> guard.admit(bucket(Quota.NONE, bytes(50)), 1, 1))
                .hasMessageContaining("the tenant of the bucket");
    }

    @Test
    void aTenantWritesTwiceItsQuotaAndThenOnceAMinute() throws IOException {
        Bucket bucket = bucket(Quota.NONE, bytes(MIB));
        upload(bucket, MIB, MIB);
        upload(bucket, 0, MIB);

        assertSlowedDown(() -> upload(bucket, MIB, MIB));
        assertSlowedDown(() -> upload(bucket, 0, MIB));
        upload(bucket(Quota.NONE, bytes(MIB)), MIB, MIB);

        now.addAndGet(Duration.ofMinutes(1).toNanos());
        upload(bucket, MIB, MIB);
        assertSlowedDown(() -> upload(bucket, MIB, MIB));
    }

    @Test
    void uploadsCountForAsLongAsTheyRunAndThenOnlyWithWhatWasSent() throws IOException {
        Bucket bucket = bucket(bytes(MIB), Quota.NONE);
        try (InputStream first = guard.meter(bucket, MIB, new ByteArrayInputStream(new byte[MIB / 4]));
                InputStream second = guard.meter(bucket, MIB, new ByteArrayInputStream(new byte[MIB / 4]))) {
            assertThat(first.readAllBytes()).isEqualTo(second.readAllBytes());
            now.addAndGet(Duration.ofHours(1).toNanos());
            assertSlowedDown(() -> upload(bucket, MIB, MIB));
        }
        upload(bucket, MIB, MIB);
    }

    @Test
    void lengthsThatAreOnlyDeclaredDoNotBlockOtherUploads() throws IOException {
        Bucket bucket = bucket(Quota.NONE, bytes(MIB));
        guard.admit(bucket, 1, MIB);
        try (InputStream first = guard.meter(bucket, MIB, new ByteArrayInputStream(new byte[1]));
                InputStream second = guard.meter(bucket, MIB, new ByteArrayInputStream(new byte[1]))) {
            assertThat(first.read()).isEqualTo(second.read());

            upload(bucket, MIB, MIB);
            guard.admit(bucket, 1, MIB);
        }
    }

    @Test
    void contentOfUnknownLengthEndsSoonAfterTheQuota() {
        assertThatThrownBy(() -> upload(bucket(bytes(MIB), Quota.NONE), 0, 3 * MIB))
                .hasMessageContaining("quota of the bucket or its tenant is exceeded");
    }

    @Test
    void historyThatOtherGatewaysHaveAddedSlowsATenantDown() {
        source.usage = Usage.newBuilder().setHistoryBytes(3 * MIB).build();

        assertSlowedDown(() -> guard.admit(bucket(Quota.NONE, bytes(MIB)), 1, 1));
    }

    private void upload(Bucket bucket, long declared, int sent) throws IOException {
        try (InputStream content = guard.meter(bucket, declared, new ByteArrayInputStream(new byte[sent]))) {
            content.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void assertSlowedDown(ThrowingCallable upload) {
        assertThatThrownBy(upload).hasMessageContaining("twice its quota");
    }

    @Test
    void acceptsUploadsDuringAnOutage() {
        source.unavailable = true;
        assertThatCode(() -> guard.admit(bucket(bytes(1), Quota.NONE), 1, 100)).doesNotThrowAnyException();
    }
}
