package dev.anvil.gateway.http.oneport;

import dev.anvil.gateway.admission.MinRate;
import dev.anvil.gateway.admission.SlowTransferDetector;
import io.netty.channel.EventLoop;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The response data of the shared port that waits for its clients. If a client reads too slowly, its response is
 * aborted. If all responses together have too much data, the slowest one is aborted.
 */
final class SlowResponseAborter {
    /** The memory of a stream or connection besides its data. */
    private static final int OVERHEAD_BYTES = 16 << 10;

    private static final int CHECKS_PER_GRACE = 4;

    private final MinRate minRate;
    private final long maxBytes;
    private final Set<Response> waiting = ConcurrentHashMap.newKeySet();
    private final AtomicLong totalBytes = new AtomicLong();
    private final AtomicBoolean checkScheduled = new AtomicBoolean();

    SlowResponseAborter(MinRate minRate, long maxBytes) {
        this.minRate = minRate;
        this.maxBytes = maxBytes;
    }

    /** The unsent data of one HTTP/2 stream or HTTP/1.1 connection. Used by one event loop. */
    final class Response {
        private final EventLoop loop;
        private final SlowTransferDetector transfer;
        private long bytes;

        private Response(EventLoop loop, Runnable abort) {
            this.loop = loop;
            this.transfer = new SlowTransferDetector(minRate, _ -> loop.execute(abort), System::nanoTime);
        }

        void queued(int count) {
            if (count == 0) {
                return;
            }
            if (bytes == 0) {
                transfer.startWait();
                waiting.add(this);
                totalBytes.addAndGet(OVERHEAD_BYTES);
                scheduleCheck(loop);
            }
            bytes += count;
            if (totalBytes.addAndGet(count) > maxBytes) {
                waiting.stream()
                        .map(response -> response.transfer)
                        .filter(meter -> !meter.isEvicted())
                        .min(SlowTransferDetector.SLOWEST_FIRST)
                        .ifPresent(SlowTransferDetector::evict);
            }
        }

        void sent(int count) {
            if (count == 0) {
                return;
            }
            bytes -= count;
            totalBytes.addAndGet(-count);
            if (bytes == 0) {
                transfer.endWait(count);
                waiting.remove(this);
                totalBytes.addAndGet(-OVERHEAD_BYTES);
            } else {
                transfer.addBytes(count);
            }
        }
    }

    long totalBytes() {
        return totalBytes.get();
    }

    /** @param abort aborts the response; executed by the event loop */
    Response newResponse(EventLoop loop, Runnable abort) {
        return new Response(loop, abort);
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
