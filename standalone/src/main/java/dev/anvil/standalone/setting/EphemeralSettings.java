package dev.anvil.standalone.setting;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The settings of {@code up --ephemeral}: one drive, a published access key, and no contact with a real store. */
public final class EphemeralSettings {
    public static final String DEFAULT_SECRET = "anvil-test-secret";

    private static final String KEY_ID = KnownSetting.ANVIL_ADMIN_CLIENT_ID.name();
    private static final String SECRET = KnownSetting.ANVIL_ADMIN_CLIENT_SECRET.name();

    private EphemeralSettings() {}

    /**
     * Refuses options that do not apply. Such variables are only ignored, because a shell may have them from the
     * {@code node.env} of another instance.
     *
     * @param ignored receives the names of these variables
     */
    public static UpSettings read(
            DataFolder folder, UpOptions options, Map<String, String> environment, Consumer<String> ignored)
            throws UnknownHostException {
        for (String name : options.byVariable().keySet()) {
            KnownSetting setting = KnownSetting.valueOf(name);
            if (!applies(setting)) {
                throw refusal(setting.option().orElseThrow());
            }
        }
        Map<String, String> variables = new HashMap<>(environment);
        variables.remove(DataFolder.VARIABLE);
        for (String name : variables.keySet().stream().sorted().toList()) {
            if (!KnownSetting.named(name).map(EphemeralSettings::applies).orElse(true)) {
                variables.remove(name);
                ignored.accept(name);
            }
        }
        Map<String, String> defaults = new HashMap<>(
                Map.of("ANVIL_DRIVES", "1", "ANVIL_STORAGE_DIRECT_WRITES", "false", "ENABLE_MDNS", "false"));
        // Stores that start together would all find the usual port free.
        defaults.put("CLUSTER_LISTEN_ADDR", "/ip4/127.0.0.1/udp/0/quic-v1");
        boolean hasOwnKey = SettingValue.of(variables, KEY_ID).isPresent()
                || SettingValue.of(variables, SECRET).isPresent();
        if (!hasOwnKey) {
            defaults.putAll(Map.of(KEY_ID, "anvil-test", SECRET, DEFAULT_SECRET));
        }
        options.data = folder.root();
        options.defaults = defaults;
        UpSettings settings = UpSettings.read(options, variables);
        if (!hasOwnKey) {
            requireLoopback(Stream.concat(
                            Stream.of(settings.s3(), settings.api(), settings.admin()), settings.console().stream())
                    .toList());
        }
        return settings;
    }

    public static boolean usesPublishedKey(UpSettings settings) {
        return DEFAULT_SECRET.equals(settings.environment().get(SECRET));
    }

    public static InvalidSettingException refusal(String option) {
        return new InvalidSettingException(
                option,
                "given with --ephemeral",
                "omit one of them. An ephemeral store is a single node with one drive in a new temporary folder");
    }

    private static boolean applies(KnownSetting setting) {
        return switch (setting) {
            case ANVIL_ADMIN_CLIENT_ID,
                    ANVIL_ADMIN_CLIENT_SECRET,
                    ANVIL_KMS_KEYS,
                    ANVIL_KMS_DEFAULT_KEY,
                    CLUSTER_LISTEN_ADDR -> true;
            case ANVIL_DRIVES,
                    METADATA_ADDRS,
                    MEMBERSHIP_ADDRS,
                    PUBLIC_API_ADDR,
                    ANVIL_SHARED_CACHE_URL,
                    ANVIL_TLS_DOMAIN -> false;
            default ->
                switch (setting.section()) {
                    case SECRETS, DATABASES, BACKUPS, NODES, ALERTS -> false;
                    default -> true;
                };
        };
    }

    private static void requireLoopback(List<HostPort> addresses) throws UnknownHostException {
        for (HostPort address : addresses) {
            if (address.host().equals("*")
                    || !InetAddress.getByName(address.host()).isLoopbackAddress()) {
                throw new InvalidSettingException(
                        SECRET,
                        "not set",
                        "other machines can reach " + address + ", and the default key of an ephemeral store is"
                                + " public. Set " + KEY_ID + " and " + SECRET);
            }
        }
    }
}
