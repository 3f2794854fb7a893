package dev.anvil.gateway.security.identityprovider;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number of wrong passwords for a person. The limit is lower than that of usual directories, which would
 * otherwise lock the account.
 */
final class PasswordAttemptLimit {
    static final int MAX_ATTEMPTS = 4;
    static final Duration PERIOD = Duration.ofMinutes(5);
    private static final int MAX_NAMES = 50_000;

    private final Cache<UUID, AtomicInteger> attempts;

    PasswordAttemptLimit(Ticker ticker) {
        this.attempts = Caffeine.newBuilder()
                .maximumSize(MAX_NAMES)
                .expireAfterWrite(PERIOD)
                .ticker(ticker)
                .build();
    }

    /**
     * Counts an attempt and returns whether it is allowed. Called before the password is checked, so that concurrent
     * attempts do not exceed the limit.
     */
    boolean tryAttempt(String name) {
        return attempts.get(key(name), _ -> new AtomicInteger()).incrementAndGet() <= MAX_ATTEMPTS;
    }

    /** Called after a correct password. */
    void reset(String name) {
        attempts.invalidate(key(name));
    }

    /**
     * Directories ignore case and compatible forms of letters (RFC 4518). A hash, because clients decide about the
     * length of the name.
     */
    private static UUID key(String name) {
        String normalized =
                Normalizer.normalize(name, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
        return UUID.nameUUIDFromBytes(normalized.getBytes(StandardCharsets.UTF_8));
    }
}
