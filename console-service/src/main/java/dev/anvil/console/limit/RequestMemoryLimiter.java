package dev.anvil.console.limit;

import dev.anvil.runtime.http.ConnectionActivityValve;
import dev.anvil.runtime.memory.MemoryAccount;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * Memory that requests need beyond that of their connection. A request waits a few seconds if others use it, and
 * keeps it until its response is complete.
 */
public final class RequestMemoryLimiter {
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final int UNIT_BYTES = 1 << 10;

    /** Waiting requests occupy connections, of which some must remain for other pages. */
    static final int MAX_WAITING = 16;

    private final String attribute;
    private final int limit;
    private final Semaphore free;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);

    RequestMemoryLimiter(MemoryAccount account) {
        this.attribute = RequestMemoryLimiter.class.getName() + "." + account.name();
        this.limit = units(account.maxBytes());
        // Fair, so that large requests do not wait forever for small ones.
        this.free = new Semaphore(limit, true);
        account.countOutside(() -> (long) (limit - free.availablePermits()) * UNIT_BYTES);
    }

    private static int units(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv(bytes, UNIT_BYTES));
    }

    /**
     * Reserves memory until the end of the request.
     *
     * @param bytes at most all memory is reserved
     * @return whether there was enough within a few seconds
     */
    public boolean tryReserve(HttpServletRequest request, long bytes) {
        int units = Math.min(limit, units(bytes));
        if (!waiting.tryAcquire()) {
            return false;
        }
        try {
            if (!free.tryAcquire(units, MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                return false;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            waiting.release();
        }
        if (request.getAttribute(attribute) instanceof AtomicInteger reserved) {
            reserved.addAndGet(units);
        } else {
            request.setAttribute(attribute, new AtomicInteger(units));
        }
        return true;
    }

    /** Reserves memory for a page, or refuses the request. */
    public void reservePage(HttpServletRequest request, long bytes) {
        if (!tryReserve(request, bytes)) {
            throw new ResponseStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE, "The console is busy. Try again in a moment.");
        }
    }

    /** Reserves memory for a transfer, which may then be slow, or refuses the request. */
    public void reserve(HttpServletRequest request, long bytes) {
        if (!tryReserve(request, bytes)) {
            throw new ResponseStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE, "Many files are being transferred. Try again in a moment.");
        }
        ConnectionActivityValve.markAdmitted(request);
    }

    void release(HttpServletRequest request) {
        if (request.getAttribute(attribute) instanceof AtomicInteger reserved) {
            free.release(reserved.getAndSet(0));
        }
    }
}
