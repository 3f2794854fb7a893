package dev.anvil.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The console completes the actions that the gateway knows. */
@RunsIn(Level.RULES)
class KnownPolicyActionsTest {
    @Test
    void theConsoleKnowsAllActionsOfS3() throws IOException {
        Set<String> known = Arrays.stream(S3Operation.values())
                .map(S3Operation::permission)
                .filter(permission -> permission.action().isPresent())
                .flatMap(permission -> Stream.of(permission.policyAction(), permission.versionPolicyAction()))
                .collect(Collectors.toSet());
        // Additional permissions of other operations.
        known.addAll(Set.of(
                "s3:BypassGovernanceRetention",
                "s3:ReplicateObject",
                "s3:ReplicateDelete",
                "s3:ListenBucketNotification"));
        HistoryPermission.ACTIONS.forEach(permission -> known.add(permission.policyAction()));
        try (InputStream file = S3Operation.class.getResourceAsStream("/console/policy-actions.txt")) {
            List<String> listed = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(action -> action.startsWith("s3:"))
                    .toList();
            assertThat(listed).containsExactlyInAnyOrderElementsOf(known);
        }
    }
}
