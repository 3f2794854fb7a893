package dev.anvil.runtime.log;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The lowest level that a process logs; set as {@code ANVIL_LOG_LEVEL} or {@code RUST_LOG}. */
public enum LogLevel {
    TRACE,
    DEBUG,
    INFO,
    WARN,
    ERROR;

    private static final String VARIABLE = "ANVIL_LOG_LEVEL";

    /** @param variables returns the value of a variable, or an empty string */
    public static LogLevel read(UnaryOperator<String> variables) {
        String value = variables.apply(VARIABLE);
        if (value.isBlank()) {
            return ofRustLog(variables.apply("RUST_LOG")).orElse(INFO);
        }
        return named(value)
                .orElseThrow(() -> new InvalidSettingException(
                        VARIABLE, "'" + value + "'", "give error, warn, info, debug or trace"));
    }

    /** Reads {@code LEVEL} and {@code anvil=LEVEL}. Other entries are no error: they are for other programs. */
    private static Optional<LogLevel> ofRustLog(String value) {
        String[] entries = value.split(",", -1);
        return Stream.concat(
                        Stream.of(entries)
                                .map(String::strip)
                                .filter(entry -> entry.startsWith("anvil="))
                                .map(entry -> entry.substring("anvil=".length())),
                        Stream.of(entries))
                .flatMap(name -> named(name).stream())
                .findFirst();
    }

    private static Optional<LogLevel> named(String name) {
        return Stream.of(values())
                .filter(level -> level.name().equalsIgnoreCase(name.strip()))
                .findFirst();
    }

    /**
     * Returns the levels by the names of loggers. Libraries never log below {@code INFO}, because they would log the
     * headers and bodies of requests, which contain secrets.
     */
    public Map<String, LogLevel> byLogger() {
        return Map.of("ROOT", this == TRACE || this == DEBUG ? INFO : this, "dev.anvil", this);
    }
}
