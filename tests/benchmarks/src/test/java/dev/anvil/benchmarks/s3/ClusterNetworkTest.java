package dev.anvil.benchmarks.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

@RunsIn(Level.NODES)
class ClusterNetworkTest {
    private static final Duration ROUND_TRIP = Duration.ofMillis(200);

    @Test
    void connectionsBetweenNodesAreDelayed() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        // The thread cannot leave the network again.
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            assertThat(thread.submit(ClusterNetworkTest::timeToConnect).get()).isGreaterThanOrEqualTo(ROUND_TRIP);
        }
    }

    private static Duration timeToConnect() throws Exception {
        InetAddress address = InetAddress.ofLiteral(ClusterNetwork.enter(ROUND_TRIP));
        try (ServerSocket node = new ServerSocket(0, 1, address);
                Socket other = new Socket()) {
            long began = System.nanoTime();
            other.connect(node.getLocalSocketAddress(), 10_000);
            return Duration.ofNanos(System.nanoTime() - began);
        }
    }
}
