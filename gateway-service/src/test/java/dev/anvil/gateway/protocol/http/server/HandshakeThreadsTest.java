package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class HandshakeThreadsTest {
    @Test
    void handshakeOfAnotherAddressDoesNotWaitBehindAFlood() {
        HandshakeThreads threads = new HandshakeThreads("test-handshakes", 1);
        Semaphore queued = new Semaphore(0);
        List<String> order = new CopyOnWriteArrayList<>();
        threads.add("first", queued::acquireUninterruptibly);
        for (int i = 0; i < 100; i++) {
            String name = "flood " + i;
            threads.add("flood", () -> order.add(name));
        }
        threads.add("honest", () -> order.add("honest"));
        queued.release();
        await().until(() -> order.size() == 101);
        assertThat(order).startsWith("flood 0", "honest", "flood 1");
    }
}
