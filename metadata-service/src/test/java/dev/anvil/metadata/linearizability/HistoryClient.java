package dev.anvil.metadata.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.linearizability.Keys.Change;
import dev.anvil.metadata.linearizability.Keys.Place;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.testkit.KeyHistory;
import dev.anvil.testkit.KeyHistory.Step;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A client that executes random operations and records the answers. */
final class HistoryClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Keys keys;
    private final Function<Place, KeyHistory> histories;
    private final Random random;
    private int keysOfBucket;

    HistoryClient(Keys keys, Function<Place, KeyHistory> histories, Random random) {
        this.keys = keys;
        this.histories = histories;
        this.random = random;
    }

    void step(int keyCount) {
        keysOfBucket = keyCount;
        Place place = place();
        switch (random.nextInt(12)) {
            case 0, 1 -> put(place, null, null);
            case 2, 3 -> put(place, null, "*");
            case 4 -> overwriteIfUnchanged(place);
            case 5 -> change(place, keys.delete(place), null, "", false);
            case 6, 7 -> copy(place);
            case 8 -> upload(place);
            case 9 -> list(place.bucket());
            case 10 -> version();
            default -> look(place);
        }
    }

    private Place place() {
        return new Place(random.nextInt(keys.buckets()), "key/" + random.nextInt(keysOfBucket));
    }

    private String value() {
        return "%016x%016x".formatted(random.nextLong(), random.nextLong());
    }

    private void put(Place place, @Nullable String ifMatch, @Nullable String ifNoneMatch) {
        String value = value();
        String expected = ifNoneMatch == null ? ifMatch : "";
        change(place, keys.put(place, value, ifMatch, ifNoneMatch), expected, value, true);
    }

    private void overwriteIfUnchanged(Place place) {
        String seen = look(place);
        if (seen != null && !seen.isEmpty()) {
            put(place, seen, null);
        }
    }

    /**
     * Copies the source only with the entity tag that was just read, so that the result is known even without an
     * answer.
     */
    private void copy(Place place) {
        Place source = place();
        String seen = look(source);
        if (seen != null && !seen.isEmpty()) {
            change(place, keys.copy(source, seen, place), null, seen, true);
        }
    }

    private void upload(Place place) {
        String part = value();
        Change completion;
        try {
            completion = keys.upload(place, part);
        } catch (Unanswered _) {
            awaitAvailability();
            return;
        }
        change(place, completion, null, wholeTag(part), true);
    }

    /** Returns the entity tag that S3 computes: the digest of the parts' digests, followed by the number of parts. */
    private static String wholeTag(String part) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("MD5").digest(HexFormat.of().parseHex(part));
            return HexFormat.of().formatHex(digest) + "-1";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * @param expected the value that the change requires; null: any
     * @param value the value after the change
     * @param again whether the change may be repeated if there is no answer. If the first attempt was executed, the
     * repetition must not change anything
     */
    private void change(Place place, Change change, @Nullable String expected, String value, boolean again) {
        KeyHistory history = histories.apply(place);
        KeyHistory.Open open = history.begin();
        boolean insist = again && random.nextBoolean();
        boolean doubted = false;
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                assertThat(change.send()).isEqualTo(value);
                open.end(Step.write(expected, value));
                return;
            } catch (ServiceFailure refusal) {
                assertThat(refusal.reason()).isIn("PRECONDITION_FAILED", "NO_SUCH_KEY", "CONFLICT");
                if (doubted) {
                    // An earlier attempt may still take effect.
                    open.unknown(Step.maybeWrite(expected, value));
                }
                if (expected != null) {
                    open.end(Step.refusedWrite(expected));
                }
                return;
            } catch (Unanswered unknown) {
                doubted = true;
                if (!insist) {
                    open.unknown(Step.maybeWrite(expected, value));
                    awaitAvailability();
                    return;
                }
                pause(end);
            }
        }
    }

    /** A listing reads all keys of its bucket at the same time. */
    private void list(int bucket) {
        Map<Place, KeyHistory.Open> opened = new HashMap<>();
        IntStream.range(0, keysOfBucket)
                .mapToObj(key -> new Place(bucket, "key/" + key))
                .forEach(place -> opened.put(place, histories.apply(place).begin()));
        try {
            Map<String, String> listed = keys.list(bucket);
            opened.forEach((place, open) -> open.end(Step.read(listed.getOrDefault(place.key(), ""))));
        } catch (Unanswered _) {
            awaitAvailability();
        }
    }

    private void version() {
        try {
            keys.version(keys.buckets() - 1, random.nextBoolean() ? Versioning.ENABLED : Versioning.SUSPENDED);
        } catch (Unanswered _) {
            awaitAvailability();
        }
    }

    private @Nullable String look(Place place) {
        KeyHistory.Open open = histories.apply(place).begin();
        try {
            String seen = keys.look(place);
            open.end(Step.read(seen));
            return seen;
        } catch (Unanswered _) {
            awaitAvailability();
            return null;
        }
    }

    /** Waits until the catalogue answers again, so that the history does not consist of failed calls only. */
    private void awaitAvailability() {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                keys.look(new Place(0, "key/0"));
                return;
            } catch (Unanswered _) {
                pause(end);
            }
        }
    }

    private static void pause(long end) {
        assertThat(System.nanoTime())
                .as("the catalogue answers within the time limit")
                .isLessThan(end);
        LockSupport.parkNanos(PAUSE.toNanos());
    }
}
