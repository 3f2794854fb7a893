package dev.anvil.gateway.background.event;

import dev.anvil.catalogue.queue.EventDelivery;
import java.time.Duration;
import java.util.Optional;

/** The events that targets have not received yet. */
public interface Subscriptions {
    /** Waits for this long if there is nothing to send. */
    Optional<EventDelivery> lease(Duration wait);

    void report(EventDelivery.Report report);
}
