package dev.anvil.standalone.setting;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The value of a setting and its origin, an option or an environment variable, for error messages. */
record SettingValue(String name, String value) {
    /** Several variables may have the same meaning. Different values are an error. */
    static Optional<SettingValue> of(Map<String, String> environment, String... variables) {
        SettingValue found = null;
        for (String variable : variables) {
            String value = environment.getOrDefault(variable, "").strip();
            if (!value.isEmpty() && found == null) {
                found = new SettingValue(variable, value);
            } else if (!value.isEmpty() && found != null && !value.equals(found.value())) {
                throw new InvalidSettingException(
                        variable,
                        "different from " + found.name(),
                        "both variables have the same meaning: set only one of them");
            }
        }
        return Optional.ofNullable(found);
    }

    boolean isTrue() {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true", "1", "yes", "on" -> true;
            case "false", "0", "no", "off" -> false;
            default -> throw new InvalidSettingException(name, "'" + value + "'", "give true or false");
        };
    }

    int number(int min, int max) {
        try {
            int number = Integer.parseInt(value);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            throw outOfRange(min, max);
        }
        throw outOfRange(min, max);
    }

    private InvalidSettingException outOfRange(int min, int max) {
        return new InvalidSettingException(name, "'" + value + "'", "give a number from " + min + " to " + max);
    }

    /** Does not contain the value, which may be secret. */
    @Override
    public String toString() {
        return name;
    }
}
