package dev.anvil.console.admin;

import dev.anvil.status.TrafficStatistics;
import java.util.List;

/** The sums of several samples of the traffic. Failures are responses with a status from 500. */
public record TrafficTotals(long requests, long failures, long sentBytes, long receivedBytes) {
    static TrafficTotals of(List<TrafficStatistics> samples) {
        return new TrafficTotals(
                samples.stream().mapToLong(sample -> sample.requests().total()).sum(),
                samples.stream().mapToLong(TrafficStatistics::serverErrors).sum(),
                samples.stream().mapToLong(TrafficStatistics::sentBytes).sum(),
                samples.stream().mapToLong(TrafficStatistics::receivedBytes).sum());
    }
}
