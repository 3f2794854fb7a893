package dev.anvil.metadata.usage;

import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Stores the samples of the last hour, at most one row per gateway and ten seconds. */
@RegionalComponent
public final class TrafficSampleStore {
    private static final Duration RETENTION = Duration.ofHours(1);

    private final RegionalDatabase database;
    private final InstantSource clock;

    public TrafficSampleStore(RegionalDatabase database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    /** Stores the samples of a gateway by their start, and deletes samples that are too old. */
    public void store(UUID gateway, Map<Instant, byte[]> samples) {
        Instant oldest = clock.instant().minus(RETENTION);
        Instant latest = clock.instant().plus(RETENTION);
        Map<Instant, byte[]> kept = samples.entrySet().stream()
                .filter(sample ->
                        sample.getKey().isAfter(oldest) && sample.getKey().isBefore(latest))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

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

    /** Returns the samples of all gateways that start after this time, ordered by their start. */
    public List<byte[]> after(Instant start) {
        if (start.isAfter(clock.instant())) {
            return List.of();
        }
        Instant oldest = clock.instant().minus(RETENTION);
        return database.list(
                (row, _) -> row.getBytes(1),
                "select sample from gateway_traffic where started > ? order by started",
                (start.isAfter(oldest) ? start : oldest).atOffset(ZoneOffset.UTC));
    }
}
