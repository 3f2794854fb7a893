package dev.anvil.gateway.protocol.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.policy.ConditionContext;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApiCallerTest {
    private static final int CALLS = 40;

    private static ApiCaller caller(List<ShortPolicy> scopes) {
        return new ApiCaller(
                MemoryGateway.credential("acme", "ID", AdminRole.NONE, new ShortPolicy("*", "*")),
                "secret",
                scopes,
                MemoryGateway.accessKeys(_ -> Optional.empty()),
                ConditionContext.NONE);
    }

    private static void checkScopes(ApiCaller caller) {
        assertThat(caller.allows("s3:GetBucketAcl", "arn:aws:s3:::b99")).isTrue();
        assertThat(caller.allows("s3:GetBucketAcl", "arn:aws:s3:::other")).isFalse();
    }

    private static long liveBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    @Test
    void openCallsDoNotKeepThePoliciesOfTheirScopes() {
        List<ShortPolicy> scopes = IntStream.range(0, 100)
                .mapToObj(i -> new ShortPolicy("bucket:*", "b" + i))
                .toList();
        checkScopes(caller(scopes));
        long before = liveBytes();

        List<ApiCaller> open =
                Stream.generate(() -> caller(scopes)).limit(CALLS).toList();
        open.forEach(ApiCallerTest::checkScopes);

        assertThat((liveBytes() - before) / CALLS).isLessThan(200 << 10);
        checkScopes(open.getFirst());
    }
}
