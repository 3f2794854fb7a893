package dev.anvil.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test of one of Anvil's timers, such as the drain delay, which a stalled machine can miss. Only such a test
 * gets a second attempt, with the same seed, after all others have ended, and only after {@link TooSlow} or a timeout,
 * also one of Awaitility. Response times belong to {@link Latency} instead.
 */
@Tag(TimingSensitive.TAG)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface TimingSensitive {
    String TAG = "timing-sensitive";

    /** Why the test cannot be independent of the speed of the machine. */
    String value();
}
