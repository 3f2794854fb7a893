package dev.anvil.metadata.database;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the result of a poll until any transaction commits, so that the cost of an idle catalogue does not follow its
 * size. A poll that also depends on the time is repeated after a minute.
 */
public final class IdleCache<T> {
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    private record Entry<T>(List<Object> key, Instant time, T result) {}

    private final RegionalDatabase database;
    private final InstantSource clock;
    private final Predicate<T> isReusable;
    private volatile @Nullable Entry<T> last;

    public IdleCache(RegionalDatabase database, InstantSource clock, Predicate<T> isReusable) {
        this.database = database;
        this.clock = clock;
        this.isReusable = isReusable;
    }

    public T get(Object request, Supplier<T> poll) {
        List<Object> key = List.of(request, database.statement(CommitWatch::snapshot));
        Instant now = clock.instant();
        Entry<T> known = last;
        if (known != null
                && known.key().equals(key)
                && Duration.between(known.time(), now).abs().compareTo(MAX_AGE) < 0) {
            return known.result();
        }
        T result = poll.get();
        last = isReusable.test(result) ? new Entry<>(key, now, result) : null;
        return result;
    }
}
