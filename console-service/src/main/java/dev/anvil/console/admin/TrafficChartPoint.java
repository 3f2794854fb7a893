package dev.anvil.console.admin;

import dev.anvil.status.TrafficStatistics;

/**
 * The values of all charts at one time, per second. The names are those that the page uses.
 *
 * @param time in Unix seconds
 * @param median the median duration in seconds
 * @param slow the duration in seconds that 99 % of the requests do not exceed
 */
record TrafficChartPoint(
        long time,
        double reads,
        double writes,
        double lists,
        double deletes,
        double others,
        double median,
        double slow,
        double clientErrors,
        double serverErrors,
        double received,
        double sent,
        long used) {
    private static final double MILLIS = 1_000;

    static TrafficChartPoint of(TrafficStatistics sample) {
        return new TrafficChartPoint(
                sample.start().getEpochSecond(),
                sample.perSecond(sample.requests().reads()),
                sample.perSecond(sample.requests().writes()),
                sample.perSecond(sample.requests().lists()),
                sample.perSecond(sample.requests().deletes()),
                sample.perSecond(sample.requests().others()),
                sample.percentileMillis(0.5) / MILLIS,
                sample.percentileMillis(0.99) / MILLIS,
                sample.perSecond(sample.clientErrors()),
                sample.perSecond(sample.serverErrors()),
                sample.perSecond(sample.receivedBytes()),
                sample.perSecond(sample.sentBytes()),
                sample.usedBytes());
    }
}
