package dev.anvil.runtime.log;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;

/** Allows one log entry per key and minute. Remembers a limited number of keys. Thread-safe. */
public final class LogRateLimiter {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_KEYS = 1_000;

    private final InstantSource clock;
    private final Map<String, Instant> loggedAt = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Instant> eldest) {
            return size() > MAX_KEYS;
        }
    };

    public LogRateLimiter(InstantSource clock) {
        this.clock = clock;
    }

    public synchronized boolean tryAcquire(String key) {
        Instant now = clock.instant();
        Instant last = loggedAt.get(key);
        if (last != null && last.plus(INTERVAL).isAfter(now)) {
            return false;
        }
        loggedAt.put(key, now);
        return true;
    }
}
