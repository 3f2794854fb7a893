package dev.anvil.gateway.peer;

import static dev.anvil.model.RequestDurationHistogram.LIMITS_MILLIS;

import dev.anvil.admin.v1.TrafficSample;
import dev.anvil.s3.error.S3ErrorCode;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Sums up the existing meters of all requests since the start of the gateway. */
@Component
final class TrafficReader {
    private static final String S3_REQUESTS = "anvil.s3.requests";
    private static final String GRPC_REQUESTS = "grpc.server";
    private static final Set<String> GRPC_SERVICES = Set.of("anvil.v1.ObjectService", "anvil.v1.BucketService");
    private static final Set<String> GRPC_SERVER_ERRORS =
            Set.of("UNKNOWN", "INTERNAL", "UNAVAILABLE", "DATA_LOSS", "DEADLINE_EXCEEDED");

    private final MeterRegistry meters;

    TrafficReader(MeterRegistry meters) {
        this.meters = meters;
    }

    TrafficSample read() {
        TrafficSample.Builder totals = TrafficSample.newBuilder();
        long[] durations = new long[LIMITS_MILLIS.size() + 1];
        for (Timer timer : meters.find(S3_REQUESTS).timers()) {
            String operation = tag(timer, "operation");
            add(timer, operation, durations, totals);
            String status = tag(timer, "status");
            // LoadRefusals reports SlowDown, which says nothing about the health of the store.
            if (status.startsWith("5") && !tag(timer, "code").equals(S3ErrorCode.SLOW_DOWN.code())) {
                totals.setServerErrors(totals.getServerErrors() + timer.count());
            } else if (status.startsWith("4") && !(status.equals("404") && readsBucketSetting(operation))) {
                totals.setClientErrors(totals.getClientErrors() + timer.count());
            }
        }
        for (Timer timer : meters.find(GRPC_REQUESTS).timers()) {
            if (GRPC_SERVICES.contains(tag(timer, "rpc.service"))) {
                add(timer, tag(timer, "rpc.method"), durations, totals);
                String status = tag(timer, "grpc.status_code");
                if (GRPC_SERVER_ERRORS.contains(status)) {
                    totals.setServerErrors(totals.getServerErrors() + timer.count());
                } else if (!status.equals("OK")) {
                    totals.setClientErrors(totals.getClientErrors() + timer.count());
                }
            }
        }
        return totals.addAllDurations(LongStream.of(durations).boxed().toList())
                .setReceivedBytes(bytes("anvil.s3.received", "anvil.grpc.received"))
                .setSentBytes(bytes("anvil.s3.sent", "anvil.grpc.sent"))
                .build();
    }

    /** Returns the traffic between two readings. */
    static TrafficSample difference(TrafficSample current, TrafficSample previous) {
        TrafficSample.Builder added = current.toBuilder()
                .setReads(current.getReads() - previous.getReads())
                .setWrites(current.getWrites() - previous.getWrites())
                .setLists(current.getLists() - previous.getLists())
                .setDeletes(current.getDeletes() - previous.getDeletes())
                .setOthers(current.getOthers() - previous.getOthers())
                .setClientErrors(current.getClientErrors() - previous.getClientErrors())
                .setServerErrors(current.getServerErrors() - previous.getServerErrors())
                .setReceivedBytes(current.getReceivedBytes() - previous.getReceivedBytes())
                .setSentBytes(current.getSentBytes() - previous.getSentBytes());
        for (int i = 0; i < current.getDurationsCount(); i++) {
            added.setDurations(i, current.getDurations(i) - previous.getDurations(i));
        }
        return added.build();
    }

    private static void add(Timer timer, String operation, long[] durations, TrafficSample.Builder totals) {
        HistogramSnapshot snapshot = timer.takeSnapshot();
        long count = snapshot.count();
        switch (verb(operation)) {
            case "Get", "Head", "Describe", "Select" -> totals.setReads(totals.getReads() + count);
            case "List" -> totals.setLists(totals.getLists() + count);
            case "Delete", "Abort" -> totals.setDeletes(totals.getDeletes() + count);
            case "Put", "Post", "Upload", "Copy", "Create", "Begin", "Complete", "Set" ->
                totals.setWrites(totals.getWrites() + count);
            default -> totals.setOthers(totals.getOthers() + count);
        }
        totals.setMaxMillis(Math.max(totals.getMaxMillis(), snapshot.max(TimeUnit.MILLISECONDS)));
        long below = 0;
        for (CountAtBucket bucket : snapshot.histogramCounts()) {
            // The counts are cumulative, and the last limit may be infinite.
            long upTo = Math.min(count, Math.round(bucket.count()));
            durations[bucketIndex(bucket.bucket(TimeUnit.MILLISECONDS))] += upTo - below;
            below = upTo;
        }
        durations[LIMITS_MILLIS.size()] += count - below;
    }

    /** S3 answers 404 for a setting that is off. The console asks for a dozen of them, and nothing has gone wrong. */
    private static boolean readsBucketSetting(String operation) {
        return operation.startsWith("GetBucket")
                || operation.equals("GetPublicAccessBlock")
                || operation.equals("GetObjectLockConfiguration");
    }

    /** Returns the first word of a name such as GetObject. */
    private static String verb(String operation) {
        int end = Math.min(1, operation.length());
        while (end < operation.length() && Character.isLowerCase(operation.charAt(end))) {
            end++;
        }
        return operation.substring(0, end);
    }

    private static int bucketIndex(double millis) {
        int index = 0;
        while (index < LIMITS_MILLIS.size() && LIMITS_MILLIS.get(index) < millis) {
            index++;
        }
        return index;
    }

    private long bytes(String... names) {
        return Math.round(Stream.of(names)
                .flatMap(name -> meters.find(name).counters().stream())
                .mapToDouble(Counter::count)
                .sum());
    }

    private static String tag(Meter meter, String name) {
        String value = meter.getId().getTag(name);
        return value == null ? "" : value;
    }
}
