package dev.anvil.standalone.setting;

import dev.anvil.model.BucketName;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.PointInTime;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A bucket that is created at the start if it does not exist.
 *
 * @param publicRead whether everyone may read its objects
 * @param publicList whether everyone may also list them
 */
public record InitialBucket(String name, boolean publicRead, boolean publicList) {
    private static final int MAX_BUCKETS = 100;

    /** Reads a list such as {@code photos,website:public-read}. */
    static List<InitialBucket> parseList(Optional<SettingValue> setting) {
        List<InitialBucket> buckets = setting.stream()
                .flatMap(found -> Arrays.stream(found.value().split("[,\\s]+", -1))
                        .filter(text -> !text.isEmpty())
                        .map(text -> parse(found, text)))
                .toList();
        if (buckets.size() > MAX_BUCKETS) {
            throw new InvalidSettingException(
                    setting.orElseThrow().name(),
                    "a list of " + buckets.size() + " buckets",
                    "give at most " + MAX_BUCKETS);
        }
        return buckets;
    }

    static String requireName(SettingValue setting, String name) {
        try {
            var _ = new BucketName(name);
        } catch (IllegalArgumentException e) {
            throw new InvalidSettingException(setting.name(), "'" + setting.value() + "'", FailureMessage.of(e));
        }
        InvalidSettingException.throwIf(
                name.contains(PointInTime.SEPARATOR),
                setting.name(),
                setting.value(),
                "the name of a bucket cannot contain '" + PointInTime.SEPARATOR + "'");
        return name;
    }

    private static InitialBucket parse(SettingValue setting, String text) {
        int colon = text.indexOf(':');
        String name = requireName(setting, colon < 0 ? text : text.substring(0, colon));
        return switch (colon < 0 ? "private" : text.substring(colon + 1)) {
            // "none" and "download" are MinIO's names.
            case "private", "none" -> new InitialBucket(name, false, false);
            case "public-read" -> new InitialBucket(name, true, false);
            case "public-list", "download" -> new InitialBucket(name, true, true);
            default ->
                throw new InvalidSettingException(
                        setting.name(),
                        "'" + setting.value() + "'",
                        "give names of buckets, separated by commas. With :public-read after a name, everyone can read"
                                + " its objects, and with :public-list also list them");
        };
    }
}
