package dev.anvil.testkit;

import java.time.Duration;

/**
 * Judges response times, but only in the long checks, which have the machine to themselves. Before a merge, several
 * tests share the processors, and a response time says more about them than about the change. A test that uses this
 * class therefore also belongs to a long check, usually {@link Level#LATENCY}.
 */
public final class Latency {
    private Latency() {}

    public static boolean isJudged() {
        return Level.running().stream().allMatch(Level::isLong);
    }

    public static void assertAtMost(String what, Duration took, Duration limit) {
        if (isJudged() && took.compareTo(limit) > 0) {
            throw new AssertionError(
                    what + " took " + took.toMillis() + " ms, and the limit is " + limit.toMillis() + " ms");
        }
    }
}
