package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.security.admission.MinRate;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.runtime.socket.BoundedConnectionSet;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The response data of HTTP/2 that waits for its clients. If a client reads too slowly, its response is
 * aborted. If all responses together have too much data, the address with the most loses those that have waited
 * longest.
 */
final class SlowResponseAborter {
    /** The memory of a stream or connection besides its data. */
    private static final int OVERHEAD_BYTES = 16 << 10;

    private static final int CHECKS_PER_GRACE = 4;

    private final MinRate minRate;
    private final long maxBytes;
    private final Set<Response> waiting = ConcurrentHashMap.newKeySet();
    /** Contains the waiting responses that have not been aborted. */
    private final BoundedConnectionSet<Response> byAddress = new BoundedConnectionSet<>(Integer.MAX_VALUE);

    private final AtomicLong totalBytes = new AtomicLong();
    private final AtomicBoolean checkScheduled = new AtomicBoolean();

    SlowResponseAborter(MinRate minRate, long maxBytes) {
        this.minRate = minRate;
        this.maxBytes = maxBytes;
    }

    /** The unsent data of one stream. Used by one event loop. */
    final class Response {
        private final EventLoop loop;
        private final @Nullable SocketAddress client;
        private final SlowTransferDetector transfer;
        private final AtomicLong bytes = new AtomicLong();

        private Response(EventLoop loop, @Nullable SocketAddress client, Runnable abort) {
            this.client = client;
            this.loop = loop;
            this.transfer = new SlowTransferDetector(minRate, _ -> loop.execute(abort), System::nanoTime);
        }

        void queued(int count) {
            if (count == 0) {
                return;
            }
            long added = count;
            if (bytes.getAndAdd(count) == 0) {
                transfer.startWait();
                waiting.add(this);
                var _ = byAddress.add(this, client);
                added += OVERHEAD_BYTES;
                scheduleCheck(loop);
            }
            abortOldest(Math.min(added, totalBytes.addAndGet(added) - maxBytes));
        }

        void sent(int count) {
            if (count == 0) {
                return;
            }
            totalBytes.addAndGet(-count);
            if (bytes.addAndGet(-count) == 0) {
                transfer.endWait(count);
                waiting.remove(this);
                byAddress.remove(this);
                totalBytes.addAndGet(-OVERHEAD_BYTES);
            } else {
                transfer.addBytes(count);
            }
        }
    }

    /** Frees this many bytes. One response is not sufficient, because it may be much smaller than the new one. */
    private void abortOldest(long bytes) {
        long missing = bytes;
        while (missing > 0) {
            Optional<Response> oldest = byAddress.removeFromBusiestAddress();
            if (oldest.isEmpty()) {
                return;
            }
            missing -= oldest.get().bytes.get() + OVERHEAD_BYTES;
            oldest.get().transfer.evict();
        }
    }

    long totalBytes() {
        return totalBytes.get();
    }

    /** @param abort aborts the response; executed by the event loop */
    Response newResponse(EventLoop loop, @Nullable SocketAddress client, Runnable abort) {
        return new Response(loop, client, abort);
    }

    /** One timer for all responses, on the event loop of one of them. */
    private void scheduleCheck(EventLoop loop) {
        if (!checkScheduled.get() && checkScheduled.compareAndSet(false, true)) {
            loop.schedule(
                    () -> {
                        checkScheduled.set(false);
                        waiting.stream()
                                .map(response -> response.transfer)
                                .filter(SlowTransferDetector::isTooSlow)
                                .forEach(SlowTransferDetector::abort);
                        waiting.stream().findAny().ifPresent(_ -> scheduleCheck(loop));
                    },
                    minRate.grace().toMillis() / CHECKS_PER_GRACE,
                    TimeUnit.MILLISECONDS);
        }
    }
}
