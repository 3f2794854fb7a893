package dev.anvil.gateway.security.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.auth.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WatcherLimitsTest {
    private final Caller.User greedy = MemoryGateway.user("acme");
    private final Caller.User other = MemoryGateway.user("globex");
    /** Has room for 900 threads beside its headroom. */
    private final ClientMemory account = new ClientMemory(900L * WatcherLimits.THREAD_BYTES * 32 / 31, 0, 0);

    private final WatcherLimits limits = new WatcherLimits(account, 90, 18);
    private final List<WatcherLimits.Reservation> held = new ArrayList<>();

    @Test
    void userLeavesMemoryToOthers() {
        assertThat(fill(() -> limits.reserveGrpc(greedy, "first", 0))).isEqualTo(800);
        assertThat(fill(() -> limits.reserveGrpc(other, "second", 0))).isGreaterThan(80);
        assertThat(account.usedBytes()).isLessThanOrEqualTo(account.totalBytes());
    }

    @Test
    void connectionsAreLimitedAndReleased() {
        for (int round = 0; round < 2; round++) {
            assertThat(fill(() -> limits.reserveHttp(greedy, new ConnectionCost(0, 1))))
                    .isEqualTo(80);
            assertThat(fill(() -> limits.reserveGrpc(greedy, "port " + held.size(), 0)))
                    .isEqualTo(16);
            assertThat(fill(() -> limits.reserveHttp(other, new ConnectionCost(0, 1))))
                    .isPositive();
            held.forEach(WatcherLimits.Reservation::close);
            held.clear();
            assertThat(account.usedBytes()).isZero();
            assertThat(limits.watchers()).isZero();
        }
    }

    private int fill(Supplier<WatcherLimits.Reservation> reserve) {
        int before = held.size();
        assertThatThrownBy(() -> Stream.generate(reserve).limit(1_000).forEach(held::add))
                .hasMessageContaining("Too many");
        return held.size() - before;
    }
}
