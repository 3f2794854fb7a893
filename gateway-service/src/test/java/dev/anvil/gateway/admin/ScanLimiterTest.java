package dev.anvil.gateway.admin;

import static dev.anvil.model.AdminRole.READ_ONLY_VIEWER;
import static dev.anvil.model.AdminRole.SUPER_ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ScanLimiterTest {
    private final ScanLimiter limiter = new ScanLimiter();
    private final AtomicInteger scans = new AtomicInteger();

    @Test
    void viewersRunOneScanAtATimeAndDoNotDelayAnAdministrator() {
        CompletableFuture<Integer> end = new CompletableFuture<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<Integer> calls = new ExecutorCompletionService<>(threads);
            for (int call = 0; call <= ScanLimiter.MAX_CALLS; call++) {
                var _ = calls.submit(() -> limiter.run(READ_ONLY_VIEWER, () -> scans.incrementAndGet() + end.join()));
            }
            try {
                assertThatThrownBy(() -> calls.take().get()).hasMessageContaining("try again later");
                await().until(() -> scans.get() > 0);
                assertThat(limiter.run(SUPER_ADMIN, scans::get)).isOne();
            } finally {
                end.complete(0);
            }
        }
        assertThat(limiter.run(READ_ONLY_VIEWER, scans::get)).isEqualTo(ScanLimiter.MAX_CALLS);
    }

    @Test
    void aCancellationPreventsAScanButDoesNotEndOne() {
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            call.run(() -> {
                boolean ended = limiter.run(
                        READ_ONLY_VIEWER,
                        () -> call.cancel(null) && Context.current().isCancelled());
                assertThat(ended).isFalse();
                assertThatThrownBy(() -> limiter.run(READ_ONLY_VIEWER, scans::get))
                        .hasMessageContaining("has left");
            });
        }
    }
}
