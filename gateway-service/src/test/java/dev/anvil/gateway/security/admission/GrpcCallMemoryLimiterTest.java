package dev.anvil.gateway.security.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class GrpcCallMemoryLimiterTest {
    private final MemoryBudget memory = new MemoryBudget(1 << 30, 1 << 30);
    private final MemoryAccount withToken = memory.open("calls", MemoryArea.HEAP, 100 << 10);
    private final MemoryAccount withoutToken = memory.open("calls-without-token", MemoryArea.HEAP, 20 << 10);
    private final GrpcCallMemoryLimiter calls = new GrpcCallMemoryLimiter(withToken, withoutToken);
    private final List<Integer> reset = new ArrayList<>();

    @Test
    void newCallsWithoutATokenDisplaceTheOldestOnes() {
        for (int i = 0; i < 100; i++) {
            open(i);
        }
        assertThat(reset).hasSizeBetween(95, 99).isSorted().startsWith(0);
        assertThat(withoutToken.usedBytes()).isPositive().isLessThanOrEqualTo(withoutToken.maxBytes());
    }

    @Test
    void newCallsAreRefusedUntilDisplacedOnesAreClosed() {
        List<GrpcCallMemoryLimiter.Call> opened = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            calls.open(100, () -> {}).ifPresent(opened::add);
        }
        assertThat(opened).hasSizeBetween(4, 10);
        opened.forEach(GrpcCallMemoryLimiter.Call::close);
        assertThat(withoutToken.usedBytes()).isZero();
        assertThat(calls.open(100, () -> {})).isPresent();
    }

    @Test
    void callsWithATokenAreNotDisplaced() {
        GrpcCallMemoryLimiter.Call upload = open(-1);
        assertThat(verifyTokenOf(upload)).isTrue();
        for (int i = 0; i < 100; i++) {
            open(i);
        }
        assertThat(reset).doesNotContain(-1);
        upload.close();
        assertThat(withToken.usedBytes()).isZero();
    }

    @Test
    void callsWithATokenAreRefusedAtTheirLimit() {
        int accepted = 0;
        while (verifyTokenOf(open(accepted))) {
            accepted++;
        }
        assertThat(accepted).isBetween(10, 25);
    }

    @Test
    void aCallThatIsLargerThanTheMemoryIsRefused() {
        assertThat(calls.open(1 << 20, () -> {})).isEmpty();
    }

    @Test
    void endedCallsReleaseTheirMemoryOnce() {
        GrpcCallMemoryLimiter.Call call = open(0);
        call.close();
        call.close();
        assertThat(withoutToken.usedBytes()).isZero();
        assertThat(verifyTokenOf(call)).isFalse();
    }

    private GrpcCallMemoryLimiter.Call open(int number) {
        AtomicReference<GrpcCallMemoryLimiter.Call> opened = new AtomicReference<>();
        GrpcCallMemoryLimiter.Call call = calls.open(100, () -> {
                    reset.add(number);
                    Objects.requireNonNull(opened.get()).close();
                })
                .orElseThrow();
        opened.set(call);
        return call;
    }

    /** Does what gRPC and the interceptor do. */
    private static boolean verifyTokenOf(GrpcCallMemoryLimiter.Call call) {
        List<ServerStreamTracer> tracers = new ArrayList<>();
        call.receive(() ->
                tracers.add(GrpcCallMemoryLimiter.TRACERS.newServerStreamTracer("anvil.v1.S/Call", new Metadata())));
        Context context = tracers.getFirst().filterContext(Context.ROOT);
        Context before = context.attach();
        try {
            return GrpcCallMemoryLimiter.tokenVerified();
        } finally {
            context.detach(before);
        }
    }
}
