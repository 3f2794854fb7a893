package dev.anvil.gateway.operation.content;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.blob.BlobPins;
import dev.anvil.catalogue.blob.BlobPins.PinResult;
import dev.anvil.model.BlobId;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Keeps the blobs of long reads if their object is overwritten or deleted in the meantime. The catalogue keeps dead
 * blobs for some time anyway; for reads that take longer, their pins are renewed periodically. No quota
 * counts such blobs, so a read that stalls loses them.
 */
@Component
public final class PinRenewer {
    private static final Logger LOG = LoggerFactory.getLogger(PinRenewer.class);

    /**
     * The number of renewals in the time for which dead blobs are kept. A read is pinned in the second renewal after
     * its start, which leaves half of the time for a retry.
     */
    private static final int RENEWALS = 4;

    private static final Duration MIN_DELAY = Duration.ofMillis(100);
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);

    /** What the read of a deleted object must achieve. */
    private static final int MIN_BYTES_PER_SECOND = 4 << 10;

    private static final Duration MAX_BEHIND = Duration.ofHours(1);

    private final BlobPins pins;
    private final Set<RunningRead> running = ConcurrentHashMap.newKeySet();
    /** How long the catalogue keeps dead blobs. Short until its first response. */
    private Duration pinnedFor = Duration.ofSeconds(4);

    /** A running read. */
    final class RunningRead implements AutoCloseable {
        private final ObjectVersion version;
        /** Accessed only by the thread that renews the pins. */
        private boolean seen;

        private Duration behind = Duration.ZERO;
        private final AtomicLong sentBytes = new AtomicLong();

        private RunningRead(ObjectVersion version) {
            this.version = version;
        }

        void sent(int bytes) {
            sentBytes.addAndGet(bytes);
        }

        private void countRenewalOfDeadBlobs() {
            Duration more = behind.plus(untilNextRenewal()).minusSeconds(sentBytes.getAndSet(0) / MIN_BYTES_PER_SECOND);
            behind = more.isNegative() ? Duration.ZERO : more;
            if (behind.compareTo(MAX_BEHIND) > 0) {
                LOG.info("A stalled read no longer keeps its deleted object: blob {}", lastBlob());
                close();
            }
        }

        /** All blobs of an object become dead at the same time, so the last one represents all of them. */
        private BlobId lastBlob() {
            ObjectBlobOffsets later = version.remainingBlobs();
            return later.count() > 0
                    ? later.blob(later.count() - 1)
                    : version.parts().getLast().blob().blob();
        }

        private boolean wasSeenBefore() {
            boolean before = seen;
            seen = true;
            return before;
        }

        @Override
        public void close() {
            running.remove(this);
        }
    }

    public PinRenewer(BlobPins pins) {
        this.pins = pins;
    }

    RunningRead begin(ObjectVersion version) {
        RunningRead read = new RunningRead(version);
        if (!version.parts().isEmpty()) {
            running.add(read);
        }
        return read;
    }

    /** Calls the catalogue even if there are no long reads, because its response determines the interval. */
    void renew() {
        List<RunningRead> longReads =
                running.stream().filter(RunningRead::wasSeenBefore).toList();
        try {
            pinnedFor = pins.pin(List.of()).pinnedFor();
            Set<BlobId> dead = pin(longReads.stream().map(RunningRead::lastBlob));
            List<RunningRead> ofDead = longReads.stream()
                    .filter(read -> dead.contains(read.lastBlob()))
                    .toList();
            pin(ofDead.stream().flatMap(read -> read.version.blobs()));
            ofDead.forEach(RunningRead::countRenewalOfDeadBlobs);
        } catch (ServiceFailure e) {
            BackgroundTask.noteFailure(e);
            if (!longReads.isEmpty()) {
                LOG.warn(
                        "Cannot renew the protection of {} long reads, which fail if their object is deleted: {}",
                        longReads.size(),
                        e.message());
            }
        } catch (RuntimeException e) {
            BackgroundTask.noteFailure(e);
            // The loop must continue after a failure, or later reads would not be protected.
            LOG.error("Cannot renew the protection of long reads", e);
        }
    }

    private Set<BlobId> pin(Stream<BlobId> blobs) {
        Set<BlobId> dead = new HashSet<>();
        blobs.distinct()
                .gather(Gatherers.windowFixed(BlobPins.MAX_BLOBS))
                .map(pins::pin)
                .map(PinResult::dead)
                .forEach(dead::addAll);
        return dead;
    }

    /** Returns the delay until the next renewal. */
    Duration untilNextRenewal() {
        Duration delay = pinnedFor.isZero() ? MAX_DELAY : pinnedFor.dividedBy(RENEWALS);
        return delay.compareTo(MIN_DELAY) < 0 ? MIN_DELAY : delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
    }

    @Bean
    BackgroundTask longReadPinning() {
        return new BackgroundTask("long-read-pins", () -> {
            renew();
            return untilNextRenewal();
        });
    }
}
