package dev.anvil.client;

import dev.anvil.admin.v1.RetentionLimits;
import dev.anvil.client.history.HumanDurationFormat;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The change of how long a tenant can keep data: null leaves a limit unchanged, an empty value removes it. */
public record RetentionLimitsUpdate(
        @Nullable OptionalLong historySeconds, @Nullable OptionalLong lockSeconds) {
    public static final RetentionLimitsUpdate NONE = new RetentionLimitsUpdate(null, null);

    /** Reads durations such as {@code 30d}, or {@code unlimited}. */
    public static RetentionLimitsUpdate parse(@Nullable String history, @Nullable String lock) {
        return new RetentionLimitsUpdate(
                history == null ? null : seconds(history), lock == null ? null : seconds(lock));
    }

    private static OptionalLong seconds(String text) {
        if (text.strip().equals("unlimited")) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(HumanDurationFormat.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' is not a duration: write for example 30d, 0s or unlimited"))
                .toSeconds());
    }

    RetentionLimits toProto() {
        RetentionLimits.Builder change = RetentionLimits.newBuilder();
        if (historySeconds != null) {
            change.setHistorySeconds(historySeconds.orElse(-1));
        }
        if (lockSeconds != null) {
            change.setLockSeconds(lockSeconds.orElse(-1));
        }
        return change.build();
    }
}
