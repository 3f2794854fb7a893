package dev.anvil.gateway.background.event;

import dev.anvil.catalogue.queue.ObjectEvent;
import java.time.Duration;
import java.util.List;

/** The events that are to be sent. */
public interface EventQueue {
    /** Returns events that no other gateway sends during the lease. Waits for a while if there are none. */
    List<ObjectEvent> lease(int limit, Duration lease, Duration wait);

    /** The event was sent, or no webhook needs it. */
    void complete(ObjectEvent event);

    void retry(ObjectEvent event, Duration pause);
}
