package dev.anvil.standalone.setting;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.DriveList;
import dev.anvil.model.RegionName;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.runtime.log.LogLevel;
import dev.anvil.runtime.membership.AdvertisedAddressResolver;
import dev.anvil.runtime.membership.NodeName;
import dev.anvil.runtime.port.PortBinding;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The settings of {@code up}. Options take precedence over variables, variables over the {@link SettingsFile}, and
 * the file over defaults. All values are validated, except for whether ports are free.
 *
 * @param remembered what later starts use if they have no other options
 * @param invitesFromConsole whether super-administrators can create invitations through the API
 * @param network the address at which other machines reach this node; empty if only this machine reaches it
 */
public record UpSettings(
        DataFolder folder,
        RememberedOptions remembered,
        boolean invitesFromConsole,
        Optional<NetworkAddress> network,
        HttpsSettings https,
        HostPort api,
        HostPort s3,
        HostPort management,
        boolean managementExplicit,
        Optional<HostPort> console,
        boolean consoleExplicit,
        ClusterDiscoverySettings cluster,
        ServiceRoles roles,
        DriveList drives,
        RegionName region,
        Optional<DatabaseUrls> databases,
        EnvironmentSecrets secrets,
        List<InitialBucket> buckets,
        BackupSettings backups,
        LogFormat logFormat,
        LogLevel logLevel,
        SettingSources sources) {
    /** The value of the console's address that disables the console. */
    public static final String OFF = "off";

    public static UpSettings read(UpOptions options, Map<String, String> variables) {
        SettingsFile file = SettingsFile.read(options.folder());
        try {
            return read(options, variables, file);
        } catch (InvalidSettingException e) {
            throw SettingSources.of(options, variables, file).located(e, file);
        }
    }

    public static UpSettings read(UpOptions options, Map<String, String> variables, SettingsFile file) {
        file.requireWellFormed();
        DataFolder folder = options.folder();
        SettingSources sources = SettingSources.of(options, variables, file);
        Map<String, String> environment = sources.environment();
        HttpsSettings https = HttpsSettings.read(sources, folder);
        Optional<SettingValue> management = sources.get(KnownSetting.MANAGEMENT_BIND_ADDR);
        Optional<SettingValue> console = sources.get(KnownSetting.CONSOLE_BIND_ADDR);
        Optional<NetworkAddress> network = sources.get(KnownSetting.ANVIL_NETWORK)
                .or(() -> announcedHost(sources))
                .map(NetworkAddress::parse);
        HostPort api = address(sources.get(KnownSetting.API_LISTEN_ADDR), https.defaultAddress(50_051));
        HostPort s3 = address(
                sources.get(KnownSetting.HTTP_BIND_ADDR),
                https.defaultAddress(https.acme().isPresent() ? HttpsSettings.PORT : 9_000));
        UpSettings settings = new UpSettings(
                folder,
                RememberedOptions.of(sources),
                sources.flag(KnownSetting.ANVIL_INVITE_FROM_CONSOLE, false),
                network,
                https,
                network.map(address -> address.reachable(api)).orElse(api),
                network.map(address -> address.reachable(s3)).orElse(s3),
                address(management, new HostPort("127.0.0.1", 20_052)),
                management.isPresent(),
                console.filter(setting -> setting.value().equals(OFF)).isPresent()
                        ? Optional.empty()
                        : Optional.of(address(console, https.defaultAddress(9_001))),
                console.isPresent(),
                cluster(sources, network),
                ServiceRoles.read(sources),
                DriveSelection.read(
                        folder,
                        sources.get(KnownSetting.ANVIL_DRIVES),
                        sources.flag(KnownSetting.ANVIL_STORAGE_ADOPT_DRIVES, false)),
                region(sources.get(KnownSetting.REGION)),
                DatabaseUrls.of(environment),
                EnvironmentSecrets.of(environment),
                InitialBucket.parseList(sources.get(KnownSetting.ANVIL_BUCKETS)),
                BackupSettings.read(sources),
                LogFormat.of(sources.get(KnownSetting.ANVIL_LOG_FORMAT)),
                LogLevel.read(name -> environment.getOrDefault(name, "")),
                sources);
        settings.requireReachableAddresses();
        sources.get(KnownSetting.ANVIL_MEMORY).ifPresent(UpSettings::requireMemorySize);
        return settings;
    }

    /** A node that announces an address to other machines must also listen for them. */
    private static Optional<SettingValue> announcedHost(SettingSources sources) {
        return addresses(sources.get(KnownSetting.PUBLIC_CLUSTER_ADDRS)).stream()
                .map(QuicMultiaddr::host)
                .filter(host -> !HostPort.isLoopback(host))
                .findFirst()
                .map(host -> new SettingValue(KnownSetting.PUBLIC_CLUSTER_ADDRS.name(), host));
    }

    /** Returns whether this node and the services in other processes use TLS with each other. */
    public boolean usesClusterTls() {
        boolean leavesThisMachine = Stream.of(
                        Stream.of(cluster.listen().host()),
                        roles.membership().stream().map(HostPort::host),
                        roles.metadata().stream().map(HostPort::host))
                .flatMap(hosts -> hosts)
                .anyMatch(host -> !HostPort.isLoopback(host));
        return network.isPresent() || sources.flag(KnownSetting.ANVIL_CLUSTER_TLS, leavesThisMachine);
    }

    /** The launcher applies this setting, and ignores an invalid one. */
    private static void requireMemorySize(SettingValue memory) {
        InvalidSettingException.throwIf(
                !memory.value().matches("[1-9]\\d{0,4}GiB|[1-9]\\d{3,7}MiB"),
                memory.name(),
                memory.value(),
                "give a whole number of GiB or MiB such as 4GiB or 1536MiB, and at least 1GiB");
    }

    /** Replaces {@link System#getenv()}, which lacks the values of the file. */
    public Map<String, String> environment() {
        return sources.environment();
    }

    /** Other nodes call only drives and members. */
    private void requireReachableAddresses() {
        if (roles.runs(ServiceRole.STORAGE) || roles.runs(ServiceRole.MEMBERSHIP)) {
            AdvertisedAddressResolver.requireReachableFrom(
                    cluster.publicHost()
                            .or(() -> network.map(NetworkAddress::host))
                            .orElse(cluster.listen().host()),
                    Stream.concat(
                                    cluster.bootstrap().stream().map(QuicMultiaddr::host),
                                    roles.membership().stream().map(HostPort::host))
                            .toList(),
                    "use `anvil join`, or give the address of this machine with --network,"
                            + " or with QUIC_BIND_ADDR and PUBLIC_GRPC_ADDR");
        }
    }

    /**
     * Returns the settings with actual free ports. Fails if one is taken.
     *
     * @param progress receives a message if a port is expected to become free soon
     */
    public UpSettings withFreePorts(Consumer<String> progress) {
        boolean hasGateway = roles.runs(ServiceRole.GATEWAY);
        if (hasGateway) {
            https.acme().ifPresent(acme -> PortCheck.free(HttpsSettings.CHALLENGES, acme.challenges(), progress));
            sources.get(KnownSetting.ANVIL_ADMIN_BIND_ADDR)
                    .ifPresent(setting -> PortCheck.free(setting.name(), admin(), progress));
        }
        HostPort freeApi = hasGateway || network.isPresent() ? PortCheck.free("--api", api, progress) : api;
        ClusterDiscoverySettings freeCluster = roles.runs(ServiceRole.MEMBERSHIP) ? cluster.withFreePort() : cluster;
        return new UpSettings(
                folder,
                remembered,
                invitesFromConsole,
                network,
                https,
                freeApi,
                hasGateway ? PortCheck.free("--s3", s3, progress) : s3,
                // If another node with a gateway runs on this machine, a free port is used, unless the port was set
                // explicitly.
                PortCheck.free(
                        "--management",
                        hasGateway || managementExplicit ? management : PortBinding.freeOrAny(management),
                        progress),
                managementExplicit,
                hasGateway ? console.map(address -> freeConsole(address, progress)) : Optional.empty(),
                consoleExplicit,
                network.map(address -> freeCluster.announcing(address, freeApi.port()))
                        .orElse(freeCluster),
                roles,
                drives,
                region,
                databases,
                secrets,
                buckets,
                backups,
                logFormat,
                logLevel,
                sources);
    }

    /** The console must not prevent the start. Unless its port was set explicitly, it uses another if this is taken. */
    private HostPort freeConsole(HostPort address, Consumer<String> progress) {
        if (consoleExplicit) {
            return PortCheck.free("--console", address, progress);
        }
        boolean taken = Stream.of(api, s3, management).anyMatch(other -> other.port() == address.port());
        return PortCheck.free(
                "--console", taken ? new HostPort(address.host(), 0) : PortBinding.freeOrAny(address), progress);
    }

    /**
     * Returns the address at which other nodes reach the drives and the catalogue of this one, if it is in a network:
     * the port of the API, or a separate one if it is set.
     */
    public Optional<HostPort> nodeAddress() {
        return network.map(
                address -> new HostPort(address.host(), cluster.storagePort().orElse(api.port())));
    }

    /** Returns the port that only other nodes use; empty if they share that of the API. */
    public Optional<HostPort> separateNodePort() {
        boolean isShared =
                roles.runs(ServiceRole.GATEWAY) && cluster.storagePort().isEmpty();
        return isShared
                ? Optional.empty()
                : network.map(address ->
                        new HostPort(address.wildcard(), cluster.storagePort().orElse(api.port())));
    }

    /** Returns the URL for programs on this machine, which need no TLS at this port. */
    public String apiUrl() {
        return url(admin());
    }

    /** Returns the address that serves the whole API, including administration. */
    public HostPort admin() {
        return address(sources.get(KnownSetting.ANVIL_ADMIN_BIND_ADDR), api);
    }

    /** Returns the URL of S3 for programs on this machine. */
    public String s3Url() {
        return url(plainS3());
    }

    /** Returns the port at which programs on this machine reach S3 without TLS. */
    public HostPort plainS3() {
        return https.isEnabled() ? api : s3;
    }

    /** Returns the URL of S3 for links and shown commands, if it differs from {@link #s3Url}. */
    public Optional<String> publicUrl() {
        return https.publicUrl()
                .map(URI::toString)
                .or(() -> https.isEnabled() ? Optional.of(shownUrl(s3)) : Optional.empty());
    }

    /** Returns the URL of a port for people. With HTTPS it has a name for which the certificate is valid. */
    public String shownUrl(HostPort address) {
        if (!https.isEnabled()) {
            return url(address);
        }
        String host = https.publicUrl()
                .map(url -> url.getHost().replaceAll("[\\[\\]]", ""))
                .or(https::certificateHost)
                .or(() -> network.map(NetworkAddress::host))
                .orElse(localHost(address));
        return ("https://" + new HostPort(host, address.port())).replaceFirst(":" + HttpsSettings.PORT + "$", "");
    }

    public Optional<String> consoleUrl() {
        return console.map(this::shownUrl);
    }

    public String managementUrl() {
        return url(management);
    }

    private String url(HostPort address) {
        return "http://" + new HostPort(localHost(address), address.port());
    }

    /** Returns the host by which this machine reaches its own address, since a wildcard cannot be called. */
    public String localHost(HostPort address) {
        return switch (address.host()) {
            case "0.0.0.0", "*" -> "127.0.0.1";
            case "::", "0:0:0:0:0:0:0:0" -> "::1";
            default -> address.host();
        };
    }

    private static HostPort address(Optional<SettingValue> setting, HostPort fallback) {
        return setting.map(found -> HostPort.parse(found.name(), found.value())).orElse(fallback);
    }

    private static ClusterDiscoverySettings cluster(SettingSources sources, Optional<NetworkAddress> network) {
        Optional<SettingValue> listen = sources.get(KnownSetting.CLUSTER_LISTEN_ADDR);
        QuicMultiaddr requested = listen.map(setting -> QuicMultiaddr.parse(setting.name(), setting.value()))
                .orElse(QuicMultiaddr.of("ip4", "127.0.0.1", 7_443));
        QuicMultiaddr actual = network.filter(_ -> requested.isLoopback())
                .map(address -> address.listen(requested.port()))
                .orElse(requested);
        return new ClusterDiscoverySettings(
                actual,
                // Other nodes remember the port.
                listen.isPresent() || network.isPresent(),
                sources.get(KnownSetting.ANVIL_STORAGE_PORT).map(setting -> setting.number(0, 65_535)),
                sources.flag(KnownSetting.INIT_CLUSTER, false),
                addresses(sources.get(KnownSetting.BOOTSTRAP_ADDRS)),
                // A node that other machines cannot reach would only find unrelated instances.
                sources.flag(KnownSetting.ENABLE_MDNS, !actual.isLoopback()),
                addresses(sources.get(KnownSetting.PUBLIC_CLUSTER_ADDRS)),
                sources.get(KnownSetting.PUBLIC_API_ADDR)
                        .map(setting ->
                                HostPort.parse(setting.name(), setting.value()).toString())
                        .orElse(""));
    }

    private static List<QuicMultiaddr> addresses(Optional<SettingValue> setting) {
        return setting.stream()
                .flatMap(found -> Arrays.stream(found.value().split(",", -1))
                        .filter(text -> !text.isBlank())
                        .map(text -> QuicMultiaddr.parse(found.name(), text)))
                .toList();
    }

    private static RegionName region(Optional<SettingValue> setting) {
        String name = setting.map(SettingValue::value).orElse(RegionName.DEFAULT.value());
        try {
            return new RegionName(name);
        } catch (IllegalArgumentException _) {
            throw new InvalidSettingException(
                    setting.map(SettingValue::name).orElse("REGION"),
                    "'" + name + "'",
                    "use 1 to 63 characters of a-z, 0-9 and '-', beginning and ending with a letter or digit");
        }
    }

    public String nodeName() {
        Map<String, String> variables = environment();
        return NodeName.of(variables.getOrDefault("ANVIL_NODE_NAME", variables.getOrDefault("CLUSTER_NODE_NAME", "")));
    }
}
