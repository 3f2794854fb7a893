package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.backend.setting.StoredSetting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The receiver in the variables {@code ANVIL_ALERT_URL} and so on. The fields are those of {@link AlertReceiver}.
 *
 * @param ca a PEM file with authorities to trust in addition to those of Java, for all receivers
 */
@ConfigurationProperties("anvil.alert")
record AlertSettings(
        @DefaultValue("") String url,
        @DefaultValue("") String format,
        @DefaultValue("") String token,
        @DefaultValue("") String user,
        @DefaultValue("") String password,
        @DefaultValue("") String from,
        @DefaultValue("") String to,
        @DefaultValue("") String delay,
        @DefaultValue("") String ca) {
    AlertSettings {
        var _ = receiver(List.of(url, format, token, user, password, from, to, delay));
    }

    Optional<AlertReceiver> receiver() {
        return receiver(List.of(url, format, token, user, password, from, to, delay));
    }

    /** @param values in the order of the fields of the stored setting */
    private static Optional<AlertReceiver> receiver(List<String> values) {
        Map<String, String> fields = IntStream.range(0, values.size())
                .boxed()
                .collect(Collectors.toMap(AlertReceiver.TYPE.fields()::get, values::get));
        return fields.values().stream().allMatch(String::isEmpty)
                ? Optional.empty()
                : Optional.of(AlertReceiver.parse(new StoredSetting("alert/ANVIL_ALERT_URL", fields), true));
    }

    /** Does not contain the secrets. */
    @Override
    public String toString() {
        return "the settings of alerts";
    }
}
