package dev.anvil.model;

import java.time.Duration;

/** When drives overwrite the bytes of deleted shards. Storage nodes follow this schedule, and a purge reports it. */
public final class WipeSchedule {
    /** The time between the beginnings of two passes. Segments that are removed meanwhile need not be overwritten. */
    public static final Duration INTERVAL = Duration.ofMinutes(15);

    /** The time within which a deleted shard is wiped: the wait for the next pass, and ample time for that pass. */
    public static final Duration DEADLINE = Duration.ofHours(1);

    private WipeSchedule() {}
}
