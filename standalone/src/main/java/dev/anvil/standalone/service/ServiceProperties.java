package dev.anvil.standalone.service;

import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.standalone.setting.ClusterDiscoverySettings;
import dev.anvil.standalone.setting.HttpsSettings;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The properties that a start decides for each service: ports, secrets, folders and the addresses of the others. They
 * override the node's settings. What is the same at every start is in {@code one-process.yml}.
 */
record ServiceProperties(UpSettings settings, Secrets secrets) {
    static final String S3_ADDRESS = "anvil.gateway.s3-address";

    /** The address at which the services of this process listen for each other. */
    static final String LOOPBACK = "127.0.0.1";

    private static final String ONE_PROCESS = "classpath:dev/anvil/standalone/service/one-process.yml";

    Map<String, String> membership() {
        ClusterDiscoverySettings cluster = settings.cluster();
        Map<String, String> properties = grpcServer(ServiceRole.MEMBERSHIP);
        properties.put("anvil.cluster.listen", cluster.listen().text());
        properties.put("anvil.cluster.initialise", String.valueOf(cluster.initialise()));
        properties.put("anvil.cluster.bootstrap", joined(cluster.bootstrap()));
        properties.put("anvil.cluster.mdns", String.valueOf(cluster.mdns()));
        properties.put("anvil.cluster.announce", joined(cluster.announced()));
        properties.put("anvil.cluster.public-grpc", cluster.publicApi());
        properties.put("anvil.membership.data", settings.folder().membership().toString());
        return properties;
    }

    Map<String, String> metadata(DatabaseUrls databases) {
        Map<String, String> properties = grpcServer(ServiceRole.METADATA);
        // The service is registered when membership has started as well.
        properties.put("anvil.membership-link.addresses", "");
        properties.put("anvil.metadata.bind", LOOPBACK);
        // The node records its own schedule in the catalogue, if it has one.
        properties.put("anvil.backup.every", "");
        putBackupKey(properties);
        properties.put("anvil.database.global-url", databases.global());
        properties.put("anvil.database.regional-url", databases.regional());
        properties.put(
                "anvil.database.folder",
                settings.folder().postgres().resolve("data").toString());
        // The pools of several nodes add up, and the limit of another server is unknown.
        if (settings.network().isEmpty()
                && settings.databases().isEmpty()
                && !settings.environment().containsKey(KnownSetting.ANVIL_DATABASE_POOL_SIZE.name())) {
            int connections = Math.clamp(Runtime.getRuntime().availableProcessors(), 16, 64);
            properties.put("anvil.database.pool-size", String.valueOf(connections));
        }
        putKeys(properties);
        return properties;
    }

    Map<String, String> storage(RequiredServiceAddresses addresses) {
        Map<String, String> properties = grpcServer(ServiceRole.STORAGE);
        putPeers(properties, addresses);
        if (settings.network().isEmpty()) {
            putServer(properties, "spring.grpc.server", settings.cluster().storage());
            properties.put(ClusterTls.ENABLED, String.valueOf(settings.usesClusterTls()));
        }
        // Gateways of other nodes connect to this address. Port 0 stands for the actual port.
        properties.put(
                "anvil.storage.public-address",
                settings.nodeAddress()
                        .or(() -> settings.cluster().publicHost().map(host -> new HostPort(host, 0)))
                        .map(HostPort::toString)
                        .orElse(""));
        properties.put("anvil.storage.drives", joined(settings.drives().folders()));
        properties.put("anvil.storage.drives-root", "");
        properties.put("anvil.storage.drive-list", settings.folder().driveList().toString());
        return properties;
    }

    Map<String, String> worker(RequiredServiceAddresses addresses) {
        Map<String, String> properties = internalService(ServiceRole.WORKER);
        putPeers(properties, addresses);
        return properties;
    }

    Map<String, String> gateway(RequiredServiceAddresses addresses) {
        Map<String, String> properties = common(ServiceRole.GATEWAY);
        putPeers(properties, addresses);
        putKeys(properties);
        putServer(properties, "server", settings.management());
        properties.put("jwt.secret", secrets.jwt());
        properties.put("anvil.gateway.public-address", settings.cluster().publicApi());
        properties.put("anvil.gateway.api-address", settings.api().toString());
        properties.put(S3_ADDRESS, settings.s3().toString());
        properties.putAll(settings.https().variables(settings.folder()));
        properties.putAll(BrowserFilters.properties(settings));
        return properties;
    }

    private Map<String, String> grpcServer(ServiceRole role) {
        Map<String, String> properties = internalService(role);
        // The name is unique, because tests may run several instances in one process.
        properties.put("spring.grpc.server.inprocess.name", "anvil-" + UUID.randomUUID());
        return properties;
    }

    /** Returns the properties that all services except the gateway have in common. */
    private Map<String, String> internalService(ServiceRole role) {
        Map<String, String> properties = common(role);
        properties.put(HttpsSettings.CERTIFICATE, "");
        properties.put(HttpsSettings.KEY, "");
        // Only the gateway is behind a load balancer. Five consecutive delays could exceed the time that the operating
        // system allows for a shutdown.
        properties.put("anvil.shutdown.delay", "0s");
        if (hasManagementPort(role)) {
            putServer(properties, "server", settings.management());
        }
        return properties;
    }

    private Map<String, String> common(ServiceRole role) {
        Map<String, String> properties = new HashMap<>();
        properties.put("spring.config.additional-location", ONE_PROCESS);
        properties.put("spring.profiles.active", role + (hasManagementPort(role) ? ",management-port" : ""));
        properties.put("anvil.own-region", settings.region().value());
        properties.put("anvil.cluster-secret", secrets.cluster());
        // The ports of the services are on loopback. Other machines use the port of the node, or that of its drives.
        properties.put(ClusterTls.ENABLED, "false");
        return properties;
    }

    private boolean hasManagementPort(ServiceRole role) {
        return role == settings.roles().managementService();
    }

    /** The key for the bucket of the backups may be a part of secrets.env. */
    private void putBackupKey(Map<String, String> properties) {
        try {
            Map<String, String> stored = Secrets.readFile(settings.folder());
            Map.of(
                            KnownSetting.ANVIL_BACKUP_ACCESS_KEY,
                            "anvil.backup.access-key",
                            KnownSetting.ANVIL_BACKUP_SECRET_KEY,
                            "anvil.backup.secret-key")
                    .forEach((setting, property) -> {
                        if (stored.containsKey(setting.name())
                                && settings.environment()
                                        .getOrDefault(setting.name(), "")
                                        .isBlank()) {
                            properties.put(property, stored.get(setting.name()));
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void putKeys(Map<String, String> properties) {
        properties.put("anvil.secret-encryption-key", secrets.encryptionKey());
        properties.put("anvil.secret-decryption-keys", secrets.decryptionKeys());
    }

    private static void putPeers(Map<String, String> properties, RequiredServiceAddresses addresses) {
        properties.put("anvil.membership-link.addresses", joined(addresses.membership()));
        properties.put("anvil.metadata.addresses", joined(addresses.metadata()));
        properties.put("anvil.process-node-id", addresses.host());
    }

    private static void putServer(Map<String, String> properties, String prefix, HostPort address) {
        properties.put(prefix + ".address", address.host());
        properties.put(prefix + ".port", String.valueOf(address.port()));
    }

    private static String joined(List<?> values) {
        return values.stream().map(Object::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return "ServiceProperties[hidden]";
    }
}
