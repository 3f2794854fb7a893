package dev.anvil.cluster;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition and returns the time that it took. */
final class Waiting {
    /** The time limits are for an idle machine. This factor extends them for a busy one. */
    private static final int TIMEOUT = Integer.getInteger("anvil.patience", 6);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private Waiting() {}

    static Duration until(String what, Duration bound, BooleanSupplier condition) {
        return until(what, bound, PAUSE, condition);
    }

    static Duration until(String what, Duration bound, Duration pause, BooleanSupplier condition) {
        long begun = System.nanoTime();
        long end = begun + bound.multipliedBy(TIMEOUT).toNanos();
        while (!holds(condition)) {
            if (System.nanoTime() > end) {
                throw new AssertionError(what + ": not within " + bound.multipliedBy(TIMEOUT));
            }
            LockSupport.parkNanos(pause.toNanos());
        }
        Duration taken = Duration.ofNanos(System.nanoTime() - begun);
        System.out.println(what + ": " + taken.toMillis() + " ms");
        return taken;
    }

    /** A call that fails now may succeed later. */
    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (RuntimeException _) {
            return false;
        }
    }
}
