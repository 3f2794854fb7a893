package dev.anvil.console.session;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One link that signs its first user in. It exists only in memory. */
public final class OneTimeSignInLink {
    public static final Duration LIFETIME = Duration.ofMinutes(15);
    private static final int KEY_BYTES = 24;

    /** The instance creates and prints the link before the console runs. */
    public record Link(String key, Credentials credentials, Instant expires) {
        /** @param random must be cryptographically secure */
        public static Link create(Credentials credentials, RandomGenerator random, Instant now) {
            byte[] key = new byte[KEY_BYTES];
            random.nextBytes(key);
            return new Link(HexFormat.of().formatHex(key), credentials, now.plus(LIFETIME));
        }

        public String path() {
            return "/sign-in/link?key=" + key;
        }

        @Override
        public String toString() {
            return "Link[expires=" + expires + "]";
        }
    }

    private final AtomicReference<@Nullable Link> current = new AtomicReference<>();
    private final InstantSource clock;

    public OneTimeSignInLink(Optional<Link> link, InstantSource clock) {
        link.ifPresent(current::set);
        this.clock = clock;
    }

    /** Returns the credentials once. */
    Optional<Credentials> redeem(String key) {
        Link link = current.get();
        if (link == null
                || !MessageDigest.isEqual(
                        link.key().getBytes(StandardCharsets.UTF_8), key.getBytes(StandardCharsets.UTF_8))
                || !clock.instant().isBefore(link.expires())
                || !current.compareAndSet(link, null)) {
            return Optional.empty();
        }
        return Optional.of(link.credentials());
    }
}
