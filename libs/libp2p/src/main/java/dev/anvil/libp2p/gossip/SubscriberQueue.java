package dev.anvil.libp2p.gossip;

import dev.anvil.libp2p.host.EventThread;
import java.util.concurrent.Semaphore;

/**
 * Delivers messages to one subscriber on its own thread. If the subscriber is too slow, the newest messages are
 * dropped.
 */
final class SubscriberQueue implements AutoCloseable {

    private final Subscriber subscriber;
    private final GossipCounts counts;
    private final Semaphore permits;
    private final EventThread thread;

    SubscriberQueue(Topic topic, Subscriber subscriber, int max, GossipCounts counts) {
        this.subscriber = subscriber;
        this.counts = counts;
        this.permits = new Semaphore(max);
        this.thread = new EventThread("libp2p-topic " + topic);
    }

    void offer(GossipMessage message) {
        if (!permits.tryAcquire()) {
            counts.count(GossipMetric.DROPPED_SLOW_SUBSCRIBER);
            return;
        }
        counts.count(GossipMetric.DELIVERED);
        thread.run(() -> {
            permits.release();
            subscriber.received(message);
        });
    }

    EventThread thread() {
        return thread;
    }

    @Override
    public void close() {
        thread.close();
    }
}
