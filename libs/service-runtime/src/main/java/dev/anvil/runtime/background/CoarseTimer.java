package dev.anvil.runtime.background;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * A coarse timer that wakes threads a few milliseconds late, for timeouts that rarely expire. For every timed wait of a
 * virtual thread, JDK 25 wakes its timer thread twice, once to start and once to cancel the timer, which used a tenth
 * of the CPU time for small objects. Here one thread checks all waiting threads a few hundred times a second, and only
 * while there are any.
 */
final class CoarseTimer {
    /** A thread that waits until the given value of {@code System.nanoTime()}. */
    record Alarm(Thread thread, long deadline) {
        boolean isDue(long now) {
            return now - deadline >= 0;
        }

        /** Entries are compared by identity. */
        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(4);
    private static final CoarseTimer INSTANCE = new CoarseTimer();

    private final Set<Alarm> alarms = ConcurrentHashMap.newKeySet();
    private final Thread timerThread =
            Thread.ofPlatform().daemon().name("coarse-timer").unstarted(this::run);
    private volatile boolean idle;

    private CoarseTimer() {
        timerThread.start();
    }

    static CoarseTimer instance() {
        return INSTANCE;
    }

    void add(Alarm alarm) {
        alarms.add(alarm);
        if (idle) {
            LockSupport.unpark(timerThread);
        }
    }

    void remove(Alarm alarm) {
        alarms.remove(alarm);
    }

    private void run() {
        while (true) {
            awaitAlarm();
            LockSupport.parkNanos(this, CHECK_INTERVAL.toNanos());
            long now = System.nanoTime();
            for (Alarm alarm : alarms) {
                if (alarm.isDue(now)) {
                    LockSupport.unpark(alarm.thread());
                }
            }
        }
    }

    /** Sets {@code idle} before the check, so that a thread that adds an alarm after the check wakes this thread. */
    private void awaitAlarm() {
        idle = true;
        while (alarms.isEmpty()) {
            LockSupport.park(this);
        }
        idle = false;
    }
}
