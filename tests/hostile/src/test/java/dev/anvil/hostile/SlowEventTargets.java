package dev.anvil.hostile;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Writes objects with long names to a bucket whose webhook and replica do not answer, or answer without an end. Their
 * events and versions wait.
 */
final class SlowEventTargets implements Attack {
    private static final int AT_ONCE = 16;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Target target;
    private final Violations violations;

    SlowEventTargets(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        List<String> requests = new ArrayList<>();
        for (int i = 0; i < AT_ONCE; i++) {
            String path = "/" + Target.REPLICATED_BUCKET + "/" + "k".repeat(900) + random.nextInt();
            requests.add(target.credentials().head("PUT", path, "", Map.of("content-length", "1")) + "x");
        }
        RequestsAtOnce.send(target.s3Ports(), requests, AT_ONCE, TIMEOUT, violations);
    }
}
