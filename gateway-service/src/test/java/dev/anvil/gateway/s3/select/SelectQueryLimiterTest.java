package dev.anvil.gateway.s3.select;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.TenantId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SelectQueryLimiterTest {
    private static final TenantId TENANT = new TenantId(UUID.randomUUID());
    private static final TenantId OTHER = new TenantId(UUID.randomUUID());

    @Test
    void aTenantCanUseHalfOfThePlaces() {
        SelectQueryLimiter admission = new SelectQueryLimiter(5, Duration.ofMillis(10));
        admission.enter(TENANT);
        SelectQueryLimiter.Place second = admission.enter(TENANT);
        assertRefused(admission, TENANT);
        admission.enter(OTHER);
        admission.enter(OTHER);
        assertRefused(admission, OTHER);
        second.close();
        admission.enter(TENANT);
        admission.enter(new TenantId(UUID.randomUUID()));
        assertRefused(admission, new TenantId(UUID.randomUUID()));
    }

    @Test
    void aTenantCanUseTheOnlyPlace() {
        SelectQueryLimiter admission = new SelectQueryLimiter(1, Duration.ofMillis(10));
        SelectQueryLimiter.Place place = admission.enter(TENANT);
        assertRefused(admission, OTHER);
        place.close();
        admission.enter(OTHER);
    }

    @Test
    void aWaitingQueryStartsWhenAnotherEnds() {
        SelectQueryLimiter admission = new SelectQueryLimiter(1, Duration.ofMinutes(1));
        SelectQueryLimiter.Place place = admission.enter(TENANT);
        CompletableFuture<SelectQueryLimiter.Place> waiting = CompletableFuture.supplyAsync(
                () -> admission.enter(OTHER), task -> Thread.ofVirtual().start(task));
        assertThat(waiting).isNotDone();
        place.close();
        assertThat(waiting).succeedsWithin(Duration.ofSeconds(30));
    }

    private static void assertRefused(SelectQueryLimiter admission, TenantId tenant) {
        assertThatThrownBy(() -> admission.enter(tenant))
                .isInstanceOfSatisfying(
                        S3ErrorException.class, e -> assertThat(e.code()).isEqualTo(S3ErrorCode.SLOW_DOWN));
    }
}
