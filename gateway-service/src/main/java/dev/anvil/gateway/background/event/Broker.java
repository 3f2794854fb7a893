package dev.anvil.gateway.background.event;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.runtime.setting.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The servers of a message broker, and how to sign in to them. */
record Broker(List<HostPort> servers, boolean tls, String user, String password) {
    private static final int MAX_SERVERS = 16;
    private static final int MAX_PORT = 65_535;
    private static final Pattern SERVER = Pattern.compile("(?:[\\w.-]+|\\[[\\p{XDigit}:.]+]):([1-9]\\d{0,4})");

    /** Returns a type of settings that has the fields of this record besides its own. */
    static <T> StoredSettingSchema<T> schema(String name, List<String> ownFields, Function<StoredSetting, T> parser) {
        List<String> fields = Stream.concat(
                        Stream.of("servers", "tls", "user", "password", "tenants"), ownFields.stream())
                .toList();
        return new StoredSettingSchema<>(name, true, "ANVIL_EVENTS_", fields, Set.of("password", "token"), parser);
    }

    static Broker of(StoredSetting setting) {
        List<HostPort> servers = Stream.of(setting.field("servers").split(",", -1))
                .map(String::strip)
                .map(Broker::server)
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

    /** A server with an address that the gateway may connect to. */
    record Endpoint(HostPort server, InetAddress address) {}

    /** Leaves out the servers whose names do not exist or are refused, and fails if none remains. */
    List<Endpoint> resolve(LocalAddressFilter addresses) throws UnknownHostException {
        List<Endpoint> endpoints = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (HostPort server : servers) {
            try {
                for (InetAddress address : addresses.resolve(server.host())) {
                    endpoints.add(new Endpoint(server, address));
                }
            } catch (UnknownHostException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        if (endpoints.isEmpty()) {
            throw new UnknownHostException(String.join("; ", problems));
        }
        return endpoints;
    }

    /** Does not contain the password. */
    @Override
    public String toString() {
        return servers.toString();
    }
}
