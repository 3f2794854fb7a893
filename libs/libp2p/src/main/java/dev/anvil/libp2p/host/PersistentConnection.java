package dev.anvil.libp2p.host;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.transport.Connection;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a connection to an address until it is closed: dials, waits for the loss of the connection, and dials again
 * with growing pauses. Uses one virtual thread that mostly sleeps.
 */
public final class PersistentConnection implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PersistentConnection.class);

    /** The interval at which the connection is checked without an event, in case one was missed. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private final Multiaddr target;
    private final Host host;
    private final IntervalFunction backoff;
    private final Duration stableAfter;
    private final Semaphore changes = new Semaphore(0);
    private final Thread thread;
    private volatile @Nullable PeerId peer;
    private int failures;

    PersistentConnection(Multiaddr target, Host host, RedialSettings settings) {
        this.target = target;
        this.host = host;
        // The jitter keeps hosts that have lost the same peer from redialing at the same time.
        this.backoff = IntervalFunction.ofExponentialRandomBackoff(settings.first(), 2, 0.5, settings.longest());
        this.stableAfter = settings.stableAfter();
        this.peer = target.peer();
        this.thread = Thread.ofVirtual().name("libp2p-dial " + target).unstarted(this::run);
    }

    PersistentConnection start() {
        thread.start();
        return this;
    }

    /** Called when a connection was established or lost. */
    void connectionsChanged() {
        changes.release();
    }

    private void run() {
        try {
            while (!host.isClosed()) {
                if (isConnected() || dial()) {
                    stayConnected();
                } else {
                    Duration pause = Duration.ofMillis(backoff.apply(++failures));
                    log.debug("Dialing {} again in {}", target, pause);
                    Thread.sleep(pause);
                }
            }
        } catch (InterruptedException _) {
            log.trace("Stopped dialing {}", target);
        }
    }

    boolean leadsTo(PeerId other) {
        return Objects.equals(other, peer);
    }

    private boolean isConnected() {
        return Optional.ofNullable(peer).flatMap(host::connectionTo).isPresent();
    }

    private void stayConnected() throws InterruptedException {
        long since = System.nanoTime();
        while (isConnected()) {
            changes.drainPermits();
            if (isConnected()) {
                changes.tryAcquire(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
        if (System.nanoTime() - since >= stableAfter.toNanos()) {
            failures = 0;
        } else {
            // A connection that is lost right after it was established counts as a failure. Otherwise two hosts could
            // reconnect endlessly without a pause.
            Thread.sleep(backoff.apply(++failures));
        }
    }

    private boolean dial() throws InterruptedException {
        try {
            Connection connection = host.dial(target);
            peer = connection.peer();
            log.debug("Connected {}", connection);
            return true;
        } catch (DialException e) {
            // Logs only the first failure, since the following ones are repetitions.
            if (failures == 0) {
                log.info("{}; will be retried", e.getMessage());
            }
            log.debug("Dial failed", e);
            return false;
        } catch (RuntimeException | Error e) {
            // This thread must not end, because no other one dials this address.
            log.error("Cannot dial {}; will be retried", target, e);
            return false;
        }
    }

    /** Stops redialing. An established connection stays open. */
    @Override
    public void close() {
        thread.interrupt();
        host.forget(this);
    }

    @Override
    public String toString() {
        return "persistent connection to " + target;
    }
}
