package dev.anvil.storage.engine.disk;

/**
 * The part of a busy disk's time in which repairs may run. Some clients stand still beside a repair and others hardly
 * notice it, so the share follows from their rates with and without repairs. Guarded by its {@link DiskBudget}.
 */
final class RepairShare {
    private static final double MIN = 0.5;

    /** The remaining time shows what the clients achieve alone. */
    private static final double MAX = 0.9;

    /** Clients are to keep half of their rate, and the estimate needs a margin. */
    private static final double TOLERATED_LOSS = 0.4;

    private static final double DECAY_PER_PERIOD = 0.75;

    private static final class CallRate {
        private double calls;
        private double nanos;

        double endPeriod() {
            double rate = calls < 1 || nanos < 1 ? 0 : calls / nanos;
            calls *= DECAY_PER_PERIOD;
            nanos *= DECAY_PER_PERIOD;
            return rate;
        }
    }

    private final CallRate besideRepairs = new CallRate();
    private final CallRate alone = new CallRate();

    void countTime(long nanos, long nanosOfRepairs) {
        besideRepairs.nanos += (double) nanosOfRepairs;
        alone.nanos += (double) (nanos - nanosOfRepairs);
    }

    void countClientCall(boolean isBesideRepairs) {
        (isBesideRepairs ? besideRepairs : alone).calls++;
    }

    /** Returns the share for the next period. */
    double endPeriod() {
        double slowed = besideRepairs.endPeriod();
        double usual = alone.endPeriod();
        double loss = usual == 0 ? 1 : Math.max(TOLERATED_LOSS, 1 - slowed / usual);
        return Math.clamp(TOLERATED_LOSS / loss, MIN, MAX);
    }
}
