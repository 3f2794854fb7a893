package dev.anvil.status;

import static dev.anvil.model.RequestDurationHistogram.LIMITS_MILLIS;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * What the gateways served in a span of time.
 *
 * @param requests the number of all requests, also of those that failed
 * @param clientErrors requests that were refused because of their content
 * @param durations the number of requests by duration, up to each limit of {@code RequestDurationHistogram} and above
 * @param maxMillis no request took longer; 0 if unknown
 * @param usedBytes the used space of the drives at the end
 */
public record TrafficStatistics(
        Instant start,
        Duration span,
        Requests requests,
        long clientErrors,
        long serverErrors,
        List<Long> durations,
        double maxMillis,
        long receivedBytes,
        long sentBytes,
        long usedBytes,
        long capacityBytes) {
    private static final Duration SAMPLE = Duration.ofSeconds(10);

    /** Requests by kind. */
    public record Requests(long reads, long writes, long lists, long deletes, long others) {
        public long total() {
            return reads + writes + lists + deletes + others;
        }

        private Requests plus(Requests more) {
            return new Requests(
                    reads + more.reads,
                    writes + more.writes,
                    lists + more.lists,
                    deletes + more.deletes,
                    others + more.others);
        }
    }

    public TrafficStatistics {
        durations = List.copyOf(durations);
    }

    public static TrafficStatistics of(dev.anvil.admin.v1.TrafficSample sample) {
        return new TrafficStatistics(
                Instant.ofEpochMilli(sample.getStartMillis()),
                SAMPLE,
                new Requests(
                        sample.getReads(),
                        sample.getWrites(),
                        sample.getLists(),
                        sample.getDeletes(),
                        sample.getOthers()),
                sample.getClientErrors(),
                sample.getServerErrors(),
                sample.getDurationsList(),
                sample.getMaxMillis(),
                sample.getReceivedBytes(),
                sample.getSentBytes(),
                sample.getUsedBytes(),
                sample.getCapacityBytes());
    }

    /** Combines ordered samples to spans that start at multiples of their length. */
    public static List<TrafficStatistics> combine(Duration span, List<TrafficStatistics> samples) {
        List<TrafficStatistics> combined = new ArrayList<>();
        for (TrafficStatistics sample : samples) {
            long length = span.toMillis();
            Instant start = Instant.ofEpochMilli(Math.floorDiv(sample.start.toEpochMilli(), length) * length);
            if (!combined.isEmpty() && combined.getLast().start.equals(start)) {
                combined.add(combined.removeLast().plus(sample));
            } else {
                combined.add(new TrafficStatistics(
                        start,
                        span,
                        sample.requests,
                        sample.clientErrors,
                        sample.serverErrors,
                        sample.durations,
                        sample.maxMillis,
                        sample.receivedBytes,
                        sample.sentBytes,
                        sample.usedBytes,
                        sample.capacityBytes));
            }
        }
        return combined;
    }

    private TrafficStatistics plus(TrafficStatistics later) {
        List<Long> sums = new ArrayList<>();
        for (int i = 0; i < Math.min(durations.size(), later.durations.size()); i++) {
            sums.add(durations.get(i) + later.durations.get(i));
        }
        return new TrafficStatistics(
                start,
                span,
                requests.plus(later.requests),
                clientErrors + later.clientErrors,
                serverErrors + later.serverErrors,
                sums,
                Math.max(maxMillis, later.maxMillis),
                receivedBytes + later.receivedBytes,
                sentBytes + later.sentBytes,
                later.usedBytes,
                later.capacityBytes);
    }

    /**
     * Estimates the duration that the given fraction of the requests does not exceed, by interpolation between the
     * limits, and at most that of the slowest request. 0 if there were no requests.
     */
    public double percentileMillis(double fraction) {
        double rank = fraction * durations.stream().mapToLong(Long::longValue).sum();
        double cumulative = 0;
        for (int i = 0; i < durations.size() && rank > 0; i++) {
            long count = durations.get(i);
            if (cumulative + count >= rank) {
                double lower = i == 0 ? 0 : LIMITS_MILLIS.get(i - 1);
                double limit = i < LIMITS_MILLIS.size() ? LIMITS_MILLIS.get(i) : Math.max(lower, maxMillis);
                double upper = maxMillis > lower ? Math.min(limit, maxMillis) : limit;
                return lower + (upper - lower) * (rank - cumulative) / count;
            }
            cumulative += count;
        }
        return 0;
    }

    public double perSecond(long count) {
        return (double) count / span.toSeconds();
    }
}
