package dev.anvil.metadata.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.TenantId;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SearchLimiterTest {
    private final SearchLimiter limiter = new SearchLimiter(Duration.ZERO);

    @Test
    void twoPagesRunAtATimeAndOnlyOneOfATenant() {
        assertThatThrownBy(() -> runAtOnce(List.of(1, 1))).hasMessageContaining("too many searches");
        assertThatThrownBy(() -> runAtOnce(List.of(1, 2, 3))).hasMessageContaining("too many searches");
        assertThat(runAtOnce(List.of(1, 3))).isTrue();
    }

    private boolean runAtOnce(List<Integer> tenants) {
        return tenants.isEmpty()
                || limiter.run(
                        new TenantId(new UUID(0, tenants.getFirst())),
                        () -> runAtOnce(tenants.subList(1, tenants.size())));
    }
}
