package dev.anvil.client;

import dev.anvil.admin.v1.RetentionLimits;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.status.QuotaProtoConverter;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses how long a tenant can keep data: a duration such as {@code 30d}, or {@code unlimited}. */
public final class RetentionLimitParser {
    private RetentionLimitParser() {}

    public static Optional<Duration> parse(String text) {
        if (text.strip().equals("unlimited")) {
            return Optional.empty();
        }
        return Optional.of(HumanDurationFormat.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' is not a duration: write for example 30d, 0s or unlimited")));
    }

    /** Null leaves a limit unchanged. */
    public static RetentionLimits change(@Nullable String history, @Nullable String lock) {
        RetentionLimits.Builder change = RetentionLimits.newBuilder();
        if (history != null) {
            change.setHistorySeconds(parse(history).map(Duration::toSeconds).orElse(QuotaProtoConverter.NO_LIMIT));
        }
        if (lock != null) {
            change.setLockSeconds(parse(lock).map(Duration::toSeconds).orElse(QuotaProtoConverter.NO_LIMIT));
        }
        return change.build();
    }
}
