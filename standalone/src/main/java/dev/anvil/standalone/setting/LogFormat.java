package dev.anvil.standalone.setting;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Locale;
import java.util.Optional;

/** The format of the log. */
public enum LogFormat {
    /** Human-readable text. */
    TEXT,
    LOGSTASH,
    ECS,
    GELF;

    static LogFormat of(Optional<SettingValue> setting) {
        if (setting.isEmpty()) {
            return TEXT;
        }
        return switch (setting.get().value().toLowerCase(Locale.ROOT)) {
            case "logstash" -> LOGSTASH;
            case "ecs" -> ECS;
            case "gelf" -> GELF;
            default ->
                throw new InvalidSettingException(
                        setting.get().name(),
                        "'" + setting.get().value() + "'",
                        "give logstash, ecs or gelf for JSON, or leave it empty for plain text");
        };
    }
}
