package dev.anvil.standalone.join;

import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.standalone.https.ServedCertificate;
import dev.anvil.standalone.setting.HttpsSettings;
import dev.anvil.standalone.setting.QuicMultiaddr;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.SettingsFile;
import dev.anvil.standalone.setting.UpSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The variables with which another machine becomes a node of this cluster. */
public final class JoinVariables {
    /** These are stored with the other secrets of a node. */
    static final Set<String> SECRETS = SecretKind.allVariables();

    static final String METADATA_ADDRESSES = "METADATA_ADDRS";

    /** Present with HTTPS: the certificate and its key if they came by ACME, and otherwise empty. */
    static final String CERTIFICATE = "SERVED_CERTIFICATE";

    private JoinVariables() {}

    /**
     * @param settings of a node that is in a network
     * @param databases their URLs, if they are not on the included server
     */
    public static Map<String, String> forNewNode(
            UpSettings settings, Secrets secrets, Optional<DatabaseUrls> databases) {
        Map<String, String> variables =
                new LinkedHashMap<>(SettingsFile.read(settings.folder()).values());
        variables
                .keySet()
                .removeIf(name ->
                        KnownSetting.named(name).filter(KnownSetting::isShared).isEmpty());
        variables.putAll(secrets.toFile().values());
        variables.remove(Secrets.POSTGRES_PASSWORD);
        variables.put(InstanceVariables.NODE_REGION, settings.region().value());
        variables.put(
                "BOOTSTRAP_ADDRS",
                joined(Stream.concat(settings.cluster().announced().stream(), settings.cluster().bootstrap().stream())
                        .map(QuicMultiaddr::text)));
        databases.ifPresent(urls -> variables.putAll(urls.variables()));
        if (databases.isEmpty() && settings.roles().runs(ServiceRole.METADATA)) {
            variables.put(
                    RememberedOptions.CATALOGUE,
                    settings.nodeAddress().orElseThrow().toString());
        }
        // If the new node cannot connect to PostgreSQL, it uses the catalogue through this one.
        List<HostPort> metadata = settings.roles().runs(ServiceRole.METADATA)
                ? List.of(settings.nodeAddress().orElseThrow())
                : settings.roles().metadata();
        variables.put(METADATA_ADDRESSES, joined(metadata.stream().map(HostPort::toString)));
        variables.put(
                RememberedOptions.ROLES,
                joined(Stream.of(ServiceRole.values())
                        .filter(role -> role != ServiceRole.METADATA)
                        .map(ServiceRole::toString)));
        addHttps(variables, settings);
        return variables;
    }

    /** The new node starts with the certificate of this one, because authorities limit the orders for a name. */
    private static void addHttps(Map<String, String> variables, UpSettings settings) {
        HttpsSettings https = settings.https();
        https.publicUrl().ifPresent(url -> variables.put(InstanceVariables.PUBLIC_URL, url.toString()));
        if (https.isEnabled()) {
            variables.put(CERTIFICATE, "");
        }
        https.acme().ifPresent(acme -> {
            variables.put(HttpsSettings.DOMAIN, String.join(",", acme.domains()));
            variables.put(HttpsSettings.DIRECTORY, acme.directory().toString());
            variables.put(CERTIFICATE, ServedCertificate.in(settings.folder()).encoded());
        });
    }

    private static String joined(Stream<String> values) {
        return values.distinct().collect(Collectors.joining(","));
    }
}
