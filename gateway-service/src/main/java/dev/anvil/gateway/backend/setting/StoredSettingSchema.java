package dev.anvil.gateway.backend.setting;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A type of stored settings. Each is the alternative to a group of variables, and is parsed into the same record: the
 * field {@code bind-dn} of {@code ldap} corresponds to {@code ANVIL_IDENTITY_LDAP_BIND_DN}. The administration API
 * accepts the types that are beans.
 *
 * @param multiple whether there can be several settings, each with an id
 * @param variablePrefix the beginning of the variables in the messages of the parser
 * @param secrets the fields that are never shown
 * @param parser throws {@link InvalidSettingException}
 */
public record StoredSettingSchema<T>(
        String name,
        boolean multiple,
        String variablePrefix,
        List<String> fields,
        Set<String> secrets,
        Function<StoredSetting, T> parser) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    public StoredSettingSchema {
        fields = List.copyOf(fields);
        secrets = Set.copyOf(secrets);
    }

    /** Returns the form of the names, for messages. */
    public String usage() {
        return multiple ? name + "/NAME" : name;
    }

    /** Parses a setting of this type. The message of an {@link IllegalArgumentException} names the invalid field. */
    public T parse(StoredSetting setting) {
        if (multiple ? !ID.matcher(setting.id()).matches() : !setting.name().equals(name)) {
            throw new IllegalArgumentException("the name '" + setting.name() + "' is invalid: give " + usage()
                    + (multiple ? ", with letters, digits, '-' and '_' in NAME" : ""));
        }
        for (String field : setting.fields().keySet()) {
            if (!fields.contains(field)) {
                throw new IllegalArgumentException(
                        name + " has no field '" + field + "': its fields are " + String.join(", ", fields));
            }
        }
        try {
            return parser.apply(setting);
        } catch (InvalidSettingException e) {
            throw new IllegalArgumentException(withNamesOfFields(String.valueOf(e.getMessage())), e);
        }
    }

    private String withNamesOfFields(String message) {
        return Pattern.compile(Pattern.quote(variablePrefix) + "([A-Z_]+)")
                .matcher(message)
                .replaceAll(
                        variable -> variable.group(1).toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
