package dev.anvil.metadata.usage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.admin.v1.TrafficSample;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

/** Stores the samples of the last hour, at most one row per gateway and ten seconds. */
@RegionalComponent
public final class TrafficSampleStore {
    private static final Duration RETENTION = Duration.ofHours(1);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** This long after its start, a sample with traffic has been reported. */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(15);

    private final RegionalDatabase database;
    private final InstantSource clock;

    public TrafficSampleStore(RegionalDatabase database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    /** Stores the samples of a gateway by their start, and deletes samples that are too old. */
    public void store(UUID gateway, List<TrafficSample> samples) {
        Instant oldest = clock.instant().minus(RETENTION);
        Instant latest = clock.instant().plus(RETENTION);
        Map<Instant, byte[]> kept = new HashMap<>();
        for (TrafficSample sample : samples) {
            Instant start = Instant.ofEpochMilli(sample.getStartMillis());
            if (start.isAfter(oldest) && start.isBefore(latest)) {
                kept.put(start, sample.toByteArray());
            }
        }

        database.update(
                """
                        with outdated as (delete from gateway_traffic where started < ?)
                        insert into gateway_traffic (started, gateway_id, sample)
                        select started, ?, sample from unnest(?::timestamptz[], ?::bytea[]) as s (started, sample)
                        on conflict (started, gateway_id) do update set sample = excluded.sample""",
                oldest.atOffset(ZoneOffset.UTC),
                gateway,
                kept.keySet().stream().map(Instant::toString).toArray(String[]::new),
                kept.values().toArray(byte[][]::new));
    }

    /** Returns the sums over all gateways of the samples that start after this time, ordered by their start. */
    public List<TrafficSample> after(Instant start) {
        if (start.isAfter(clock.instant())) {
            return List.of();
        }
        Instant oldest = clock.instant().minus(RETENTION);
        Instant from = start.isAfter(oldest) ? start : oldest;
        List<byte[]> rows = database.list((row, _) -> row.getBytes(1), """
                select sample from gateway_traffic
                where started >= least(?, (select max(started) from gateway_traffic))""", from.atOffset(ZoneOffset.UTC));
        NavigableMap<Long, TrafficSample> sums = new TreeMap<>();
        for (byte[] stored : rows) {
            TrafficSample sample = parse(stored);
            sums.merge(sample.getStartMillis(), sample, TrafficSampleStore::sum);
        }
        if (!sums.isEmpty() && isIdle(sums.lastEntry().getValue())) {
            repeatLast(sums, from);
        }
        return List.copyOf(sums.tailMap(from.toEpochMilli(), false).values());
    }

    private static boolean isIdle(TrafficSample sample) {
        return sample.getReads() + sample.getWrites() + sample.getLists() + sample.getDeletes() + sample.getOthers()
                        == 0
                && sample.getReceivedBytes() + sample.getSentBytes() == 0;
    }

    /** Gateways report only the first sample without traffic at once. */
    private void repeatLast(NavigableMap<Long, TrafficSample> samples, Instant from) {
        TrafficSample.Builder last = samples.lastEntry().getValue().toBuilder();
        long step = INTERVAL.toMillis();
        long first = Math.max(samples.lastKey(), from.toEpochMilli() / step * step);
        long latest = clock.instant().minus(REPORTED_AFTER).toEpochMilli();
        for (long start = first; start <= latest; start += step) {
            samples.put(start, last.setStartMillis(start).build());
        }
    }

    private static TrafficSample parse(byte[] stored) {
        try {
            return TrafficSample.parseFrom(stored);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the table gateway_traffic contains an invalid sample", e);
        }
    }

    /** All gateways report the same drives, so their space is not added. */
    private static TrafficSample sum(TrafficSample a, TrafficSample b) {
        TrafficSample.Builder sum = a.toBuilder()
                .setReads(a.getReads() + b.getReads())
                .setWrites(a.getWrites() + b.getWrites())
                .setLists(a.getLists() + b.getLists())
                .setDeletes(a.getDeletes() + b.getDeletes())
                .setOthers(a.getOthers() + b.getOthers())
                .setClientErrors(a.getClientErrors() + b.getClientErrors())
                .setServerErrors(a.getServerErrors() + b.getServerErrors())
                .setReceivedBytes(a.getReceivedBytes() + b.getReceivedBytes())
                .setSentBytes(a.getSentBytes() + b.getSentBytes())
                .setMaxMillis(Math.max(a.getMaxMillis(), b.getMaxMillis()))
                .setUsedBytes(Math.max(a.getUsedBytes(), b.getUsedBytes()))
                .setCapacityBytes(Math.max(a.getCapacityBytes(), b.getCapacityBytes()));
        for (int i = 0; i < Math.min(a.getDurationsCount(), b.getDurationsCount()); i++) {
            sum.setDurations(i, a.getDurations(i) + b.getDurations(i));
        }
        return sum.build();
    }
}
