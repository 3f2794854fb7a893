package dev.anvil.membership.rpc;

import dev.anvil.membership.view.AnnouncementRefusedException;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import dev.anvil.runtime.log.LogRateLimiter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts refused announcements to gRPC statuses, counts them, and logs each once instead of at every retry. */
final class AnnouncementRefusals {
    private static final Logger LOG = LoggerFactory.getLogger(AnnouncementRefusals.class);

    private final MeterRegistry meters;
    private final LogRateLimiter logLimiter;

    AnnouncementRefusals(InstantSource clock, MeterRegistry meters) {
        this.logLimiter = new LogRateLimiter(clock);
        this.meters = meters;
    }

    Throwable toServiceFailure(String node, RuntimeException failure) {
        if (!(failure instanceof AnnouncementRefusedException refused)) {
            return failure;
        }
        meters.counter("anvil.membership.refusals", "reason", refused.reason().name())
                .increment();
        if (logLimiter.tryAcquire(node + refused.reason())) {
            LOG.error("Node registration rejected: {}", refused.getMessage());
        }
        Kind kind = switch (refused.reason()) {
            case CLAIMED_TWICE -> Kind.DENIED;
            case SUPERSEDED -> Kind.CONFLICT;
            case FULL -> Kind.EXHAUSTED;
        };
        return new ServiceFailure(kind, refused.reason().name(), String.valueOf(refused.getMessage()), refused);
    }
}
