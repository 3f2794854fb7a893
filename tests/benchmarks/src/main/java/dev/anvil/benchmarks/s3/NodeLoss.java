package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.time.Duration;

/**
 * What a client notices when another node than its own is killed.
 *
 * @param longestPause the longest time without a successful put and get
 */
record NodeLoss(Duration longestPause, int failedRequests) {
    private static final int OBJECT_BYTES = 4 << 10;
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(100);

    /** Kills a node, and then alternately puts an object and gets one that was stored before. */
    static NodeLoss measure(StoreProcess store, Duration time) throws IOException, InterruptedException {
        byte[] body = new byte[OBJECT_BYTES];
        try (S3Session session = new S3Session(store.target())) {
            // The objects stay, so that later workloads need not create the bucket without the node.
            session.createBucket();
            session.put("before-the-loss", body);
            store.killNode();
            long killedAt = System.nanoTime();
            long waitingSince = killedAt;
            long longestPause = 0;
            int failures = 0;
            do {
                boolean served = true;
                try {
                    session.put("after-the-loss", body);
                    session.get("before-the-loss");
                } catch (IOException _) {
                    served = false;
                    failures++;
                }
                longestPause = Math.max(longestPause, System.nanoTime() - waitingSince);
                Thread.sleep(REQUEST_INTERVAL);
                if (served) {
                    waitingSince = System.nanoTime();
                }
            } while (System.nanoTime() - killedAt < time.toNanos());
            return new NodeLoss(Duration.ofNanos(longestPause), failures);
        }
    }
}
