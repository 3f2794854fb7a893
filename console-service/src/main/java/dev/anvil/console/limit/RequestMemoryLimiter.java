package dev.anvil.console.limit;

import dev.anvil.runtime.memory.MemoryAccount;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * Memory that requests need beyond that of their connection. A request waits a few seconds if others use it, and
 * keeps it until its response is complete. One user can have three quarters of the memory, which the largest
 * request needs.
 */
public final class RequestMemoryLimiter {
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final int UNIT_BYTES = 1 << 10;

    /** Waiting requests occupy connections, of which some must remain for other pages. */
    static final int MAX_WAITING = 16;

    private static final String USER = RequestMemoryLimiter.class.getName() + ".user";

    private final String attribute;
    private final int unitsPerUser;
    private final Limit total;

    /** The users with running requests. Guarded by itself. */
    private final Map<String, Limit> users = new HashMap<>();

    /** The limits of all users together, or of one. */
    private static final class Limit {
        private final Semaphore free;
        private final Semaphore waiting;
        private int requests;

        Limit(int units, int maxWaiting) {
            // Fair, so that large requests do not wait forever for small ones.
            this.free = new Semaphore(units, true);
            this.waiting = new Semaphore(maxWaiting);
        }

        /** Acquires the units, and keeps them only if {@code next} succeeds too. */
        boolean tryAcquire(int units, long deadlineNanos, BooleanSupplier next) {
            if (!waiting.tryAcquire()) {
                return false;
            }
            try {
                if (!free.tryAcquire(units, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    return false;
                }
                if (next.getAsBoolean()) {
                    return true;
                }
                free.release(units);
                return false;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return false;
            } finally {
                waiting.release();
            }
        }
    }

    private record Reservation(String user, Limit share, AtomicInteger units) {}

    RequestMemoryLimiter(MemoryAccount account) {
        int units = units(account.maxBytes());
        this.attribute = RequestMemoryLimiter.class.getName() + "." + account.name();
        this.unitsPerUser = shareOf(units);
        this.total = new Limit(units, MAX_WAITING);
        account.countOutside(() -> (long) (units - total.free.availablePermits()) * UNIT_BYTES);
    }

    static int shareOf(int total) {
        return total / 4 * 3;
    }

    /** Sets the name that all sessions of the user have. It is looked up only if the request reserves memory. */
    public static void setUser(HttpServletRequest request, Supplier<String> user) {
        request.setAttribute(USER, user);
    }

    private static int units(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv(bytes, UNIT_BYTES));
    }

    /**
     * Reserves memory until the end of the request.
     *
     * @param bytes at most the share of a user is reserved
     * @return whether there was enough within a few seconds
     */
    public boolean tryReserve(HttpServletRequest request, long bytes) {
        int units = Math.min(unitsPerUser, units(bytes));
        Reservation reservation = reservationOf(request);
        long deadline = System.nanoTime() + MAX_WAIT.toNanos();
        // The share comes first, so that a user's requests beyond it do not wait in front of those of other users.
        boolean reserved =
                reservation.share().tryAcquire(units, deadline, () -> total.tryAcquire(units, deadline, () -> true));
        if (reserved) {
            reservation.units().addAndGet(units);
        }
        return reserved;
    }

    private Reservation reservationOf(HttpServletRequest request) {
        if (request.getAttribute(attribute) instanceof Reservation existing) {
            return existing;
        }
        String user = request.getAttribute(USER) instanceof Supplier<?> name ? String.valueOf(name.get()) : "";
        synchronized (users) {
            Limit share = users.computeIfAbsent(user, _ -> new Limit(unitsPerUser, shareOf(MAX_WAITING)));
            share.requests++;
            Reservation reservation = new Reservation(user, share, new AtomicInteger());
            request.setAttribute(attribute, reservation);
            return reservation;
        }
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
        if (request.getAttribute(attribute) instanceof Reservation(String user, Limit share, AtomicInteger units)) {
            request.removeAttribute(attribute);
            total.free.release(units.get());
            share.free.release(units.get());
            synchronized (users) {
                if (--share.requests == 0) {
                    users.remove(user);
                }
            }
        }
    }
}
