package dev.anvil.gateway.background.event;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.broker.Broker;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.runtime.setting.HostPort;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The fields that the settings of all message brokers have. */
final class BrokerSettings {
    private static final int MAX_SERVERS = 16;
    private static final int MAX_PORT = 65_535;
    private static final Pattern SERVER = Pattern.compile("(?:[\\w.-]+|\\[[\\p{XDigit}:.]+]):([1-9]\\d{0,4})");

    private BrokerSettings() {}

    /** Returns a type of settings that has these fields besides its own. */
    static <T> StoredSettingSchema<T> schema(String name, List<String> ownFields, Function<StoredSetting, T> parser) {
        List<String> fields = Stream.concat(
                        Stream.of("servers", "tls", "user", "password", "tenants"), ownFields.stream())
                .toList();
        return new StoredSettingSchema<>(name, true, "ANVIL_EVENTS_", fields, Set.of("password", "token"), parser);
    }

    static Broker of(StoredSetting setting) {
        List<HostPort> servers = Stream.of(setting.field("servers").split(",", -1))
                .map(String::strip)
                .map(BrokerSettings::server)
                .toList();
        throwIf(servers.size() > MAX_SERVERS, "servers", setting.field("servers"), "give at most " + MAX_SERVERS);
        String tls = setting.fields().getOrDefault("tls", "false");
        throwIf(!tls.equals("true") && !tls.equals("false"), "tls", tls, "give true or false");
        String user = setting.field("user");
        String password = setting.field("password");
        throwIf(user.isEmpty() != password.isEmpty(), "user", user, "give both user and password, or neither");
        // Kafka's client would refuse them with parts of the password in its message.
        if ((user + password).chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("user or password contains a control character, such as a line break");
        }
        return new Broker(servers, tls.equals("true"), user, password);
    }

    private static HostPort server(String text) {
        Matcher parts = SERVER.matcher(text);
        // A URL may have a password before its host.
        String shown = text.contains("@") ? "..." + text.substring(text.lastIndexOf('@')) : text;
        throwIf(
                !parts.matches() || Integer.parseInt(parts.group(1)) > MAX_PORT,
                "servers",
                shown,
                "give HOST:PORT, or several with commas between them");
        return HostPort.parse("servers", text);
    }
}
