package dev.anvil.standalone.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class UpSettingsTest {
    private static final String HEX64 = "00112233445566778899aabbccddeeff".repeat(2);

    @TempDir
    private Path data;

    private UpSettings read(Map<String, String> environment, String... arguments) {
        UpOptions options = new UpOptions();
        new CommandLine(new Holder(options))
                .parseArgs(Stream.concat(Stream.of("--data", data.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
        return UpSettings.read(options, environment);
    }

    @CommandLine.Command
    private record Holder(@CommandLine.Mixin UpOptions options) {}

    @Test
    void listensOnLoopbackByDefault() {
        UpSettings settings = read(Map.of());
        assertThat(settings.api()).isEqualTo(new HostPort("127.0.0.1", 50_051));
        assertThat(settings.s3()).isEqualTo(new HostPort("127.0.0.1", 9_000));
        assertThat(settings.management()).isEqualTo(new HostPort("127.0.0.1", 20_052));
        assertThat(settings.cluster().listen()).hasToString("/ip4/127.0.0.1/udp/7443/quic-v1");
        assertThat(settings.drives().folders()).hasSize(6);
        assertThat(settings.databases()).isEmpty();
        assertThat(settings.cluster().mdns()).isFalse();
        assertThat(settings.cluster().initialise()).isFalse();
    }

    @Test
    void loopbackAddressIsNotAnnouncedToAnotherMachine() {
        String remote = "/ip4/203.0.113.1/udp/7443/quic-v1";
        assertThatThrownBy(() -> read(Map.of("BOOTSTRAP_ADDRS", remote)))
                .hasMessageContaining("is 127.0.0.1: the cluster at 203.0.113.1 cannot reach a loopback address");
        assertThatThrownBy(() -> read(
                        Map.of("BOOTSTRAP_ADDRS", remote, "PUBLIC_GRPC_ADDR", "localhost:50051"),
                        "--cluster",
                        "/ip4/0.0.0.0/udp/7443/quic-v1"))
                .hasMessageContaining("is localhost");
        assertThat(read(Map.of("BOOTSTRAP_ADDRS", remote), "--network", "203.0.113.2")
                        .network())
                .isPresent();
        assertThat(read(Map.of("BOOTSTRAP_ADDRS", "/ip4/127.0.0.1/udp/7443/quic-v1"))
                        .cluster()
                        .bootstrap())
                .hasSize(1);
    }

    @Test
    void readsAllDocumentedVariables() {
        UpSettings settings = read(Map.ofEntries(
                Map.entry("GRPC_BIND_ADDR", "0.0.0.0:50051"),
                Map.entry("HTTP_BIND_ADDR", "0.0.0.0:9001"),
                Map.entry("QUIC_BIND_ADDR", "/ip4/0.0.0.0/udp/7444/quic-v1"),
                Map.entry("PUBLIC_ADDRS", "/ip4/203.0.113.2/udp/7443/quic-v1"),
                Map.entry("PUBLIC_GRPC_ADDR", "http://203.0.113.2:50051"),
                Map.entry("BOOTSTRAP_ADDRS", "/ip4/203.0.113.1/udp/7443/quic-v1, /dns4/a.example/udp/7443/quic-v1"),
                Map.entry("ENABLE_MDNS", "false"),
                Map.entry("INIT_CLUSTER", "true"),
                Map.entry("REGION", "europe-west-1"),
                Map.entry("GLOBAL_DATABASE_URL", "postgres://w:a%20b@203.0.113.1:5433/anvil_global"),
                Map.entry("REGIONAL_DATABASE_URL", "postgres://w:a%20b@203.0.113.1:5432/anvil_regional"),
                Map.entry("JWT_SECRET", "must-be-a-long-and-random-secret-for-signing-jwts"),
                Map.entry("ANVIL_SECRET_ENCRYPTION_KEY", HEX64),
                Map.entry("CLUSTER_SECRET", "must-be-a-long-and-random-secret")));
        assertThat(settings.api()).isEqualTo(new HostPort("0.0.0.0", 50_051));
        assertThat(settings.apiUrl()).isEqualTo("http://127.0.0.1:50051");
        assertThat(settings.cluster().bootstrap()).hasSize(2);
        assertThat(settings.cluster().initialise()).isTrue();
        assertThat(settings.cluster().mdns()).isFalse();
        assertThat(settings.cluster().publicApi()).isEqualTo("203.0.113.2:50051");
        assertThat(settings.cluster().announced()).singleElement().hasToString("/ip4/203.0.113.2/udp/7443/quic-v1");
        assertThat(settings.databases()).isPresent();
        assertThat(settings.secrets().values())
                .containsOnlyKeys("JWT_SECRET", "ANVIL_SECRET_ENCRYPTION_KEY", "ANVIL_CLUSTER_SECRET");
        assertThat(settings.region()).hasToString("europe-west-1");
    }

    @Test
    void anAnnouncedAddressPutsTheNodeIntoANetwork() {
        UpSettings settings = read(Map.of(
                "PUBLIC_ADDRS", "/ip4/203.0.113.1/udp/7443/quic-v1", "PUBLIC_GRPC_ADDR", "http://203.0.113.1:50051"));
        assertThat(settings.cluster().listen()).hasToString("/ip4/0.0.0.0/udp/7443/quic-v1");
        assertThat(settings.nodeAddress()).contains(new HostPort("203.0.113.1", 50_051));
        assertThat(settings.usesClusterTls()).isTrue();
    }

    @Test
    void onlyNodesOnLoopbackDoWithoutTls() {
        assertThat(read(Map.of()).usesClusterTls()).isFalse();
        assertThat(read(Map.of("QUIC_BIND_ADDR", "/ip4/0.0.0.0/udp/7443/quic-v1"))
                        .usesClusterTls())
                .isTrue();
    }

    @Test
    void nodeInNetworkListensOnAllInterfacesAndAnnouncesItsAddress() {
        Map<String, String> network = Map.of("ANVIL_NETWORK", "203.0.113.2");
        assertThat(read(network).cluster().listen()).hasToString("/ip4/0.0.0.0/udp/7443/quic-v1");
        // An Anvil on this machine may be using the default ports.
        String anyPort = "/ip4/0.0.0.0/udp/0/quic-v1";
        UpSettings settings = read(network, "--api", "127.0.0.1:0", "--s3", "127.0.0.1:0", "--cluster", anyPort)
                .withFreePorts(_ -> {});
        assertThat(settings.api().host()).isEqualTo("0.0.0.0");
        assertThat(settings.s3().host()).isEqualTo("0.0.0.0");
        assertThat(settings.management().host()).isEqualTo("127.0.0.1");
        HostPort announced = new HostPort("203.0.113.2", settings.api().port());
        assertThat(settings.nodeAddress()).contains(announced);
        assertThat(settings.separateNodePort()).isEmpty();
        int gossip = settings.cluster().listen().port();
        assertThat(settings.cluster().listen()).hasToString("/ip4/0.0.0.0/udp/" + gossip + "/quic-v1");
        assertThat(settings.cluster().announced())
                .singleElement()
                .hasToString("/ip4/203.0.113.2/udp/" + gossip + "/quic-v1");
        assertThat(settings.cluster().publicApi()).isEqualTo(announced.toString());
    }

    @Test
    void otherNodesHaveTheirOwnPortIfItIsSet() {
        UpSettings settings = read(Map.of("ANVIL_STORAGE_PORT", "50071", "ANVIL_NETWORK", "2001:db8::2"));
        assertThat(settings.nodeAddress()).contains(new HostPort("2001:db8::2", 50_071));
        assertThat(settings.separateNodePort()).contains(new HostPort("::", 50_071));
    }

    @Test
    void mdnsIsOnIfOtherMachinesCanReachTheNode() {
        assertThat(read(Map.of(), "--cluster", "/ip4/0.0.0.0/udp/7443/quic-v1")
                        .cluster()
                        .mdns())
                .isTrue();
    }

    @Test
    void optionsOfEarlierStartsApplyUnlessTheyAreOverridden() throws IOException {
        read(Map.of(), "--s3", "127.0.0.1:9100", "--api", "127.0.0.1:9101", "--region", "europe-west-1")
                .remembered()
                .write(new DataFolder(data));
        UpSettings later = read(Map.of("GRPC_BIND_ADDR", "127.0.0.1:9201"), "--region", "europe-west-2");
        assertThat(later.s3().port()).isEqualTo(9_100);
        assertThat(later.api().port()).isEqualTo(9_201);
        assertThat(later.region()).hasToString("europe-west-2");
        assertThat(later.remembered())
                .hasToString("API_LISTEN_ADDR=127.0.0.1:9101 HTTP_BIND_ADDR=127.0.0.1:9100 REGION=europe-west-2");
    }

    @Test
    void everyOptionBelongsToASetting() {
        assertThat(new CommandLine(new UpOptions()).getCommandSpec().optionsMap())
                .containsOnlyKeys(Stream.of(KnownSetting.values())
                        .flatMap(setting -> setting.option().stream())
                        .toList());
    }

    @Test
    void pathsAreRememberedAsAbsoluteOnesAndActionsAreNotRemembered() {
        UpSettings settings = read(
                Map.of(), "--backup-to=src", "--tls-key=off", "--buckets=photos", "--drives", "2", "--init-cluster");
        assertThat(settings.remembered().values())
                .isEqualTo(Map.of(
                        "ANVIL_BACKUP_TO", Path.of("src").toAbsolutePath().toString(), "ANVIL_TLS_KEY", "off"));
    }

    @Test
    void missingFolderForBackupsIsRefusedOnlyWhenItIsFirstGiven() throws IOException {
        Path backups = data.resolve("backups");
        String option = "--backup-to=" + backups;
        assertThatThrownBy(() -> read(Map.of(), option)).hasMessageContainingAll("--backup-to", "no folder");

        Files.createDirectory(backups);
        UpSettings first = read(Map.of(), option);
        first.remembered().write(first.folder());
        Files.delete(backups);

        assertThat(read(Map.of(), option).backups().place()).contains(backups.toString());
        assertThat(read(Map.of()).backups().place()).contains(backups.toString());
    }

    @Test
    void emptyOptionOverridesAVariable() {
        assertThat(read(Map.of("ANVIL_BUCKETS", "photos"), "--buckets", "").buckets())
                .isEmpty();
    }

    @Test
    void optionsTakePrecedenceOverVariables() {
        UpSettings settings = read(Map.of("HTTP_BIND_ADDR", "0.0.0.0:1"), "--s3", "127.0.0.1:2", "--init-cluster");
        assertThat(settings.s3()).isEqualTo(new HostPort("127.0.0.1", 2));
        assertThat(settings.cluster().initialise()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "API_LISTEN_ADDR, nonsense, HOST:PORT",
        "HTTP_BIND_ADDR, 1.2.3.4:99999, 65535",
        "CLUSTER_LISTEN_ADDR, 127.0.0.1:7443, /quic-v1",
        "BOOTSTRAP_ADDRS, /ip4/1.2.3.4/tcp/7443, /quic-v1",
        "ENABLE_MDNS, perhaps, true or false",
        "INIT_CLUSTER, ja, true or false",
        "ANVIL_NETWORK, 127.0.0.1, other machines",
        "ANVIL_NETWORK, 203.0.113.1:9000, without a port",
        "REGION, Europe West, a-z",
        "ANVIL_DRIVES, 0, from 1 to",
        "ANVIL_LOG_LEVEL, loud, 'error, warn, info, debug or trace'",
        "ANVIL_LOG_FORMAT, json, 'logstash, ecs or gelf'",
        "ANVIL_BUCKETS, photos:everybody, public-read",
        "ANVIL_BUCKETS, Bad_Name, invalid bucket name",
        "ANVIL_BUCKETS, a--at-b, cannot contain",
        "JWT_SECRET, short, openssl rand -hex 32",
        "ANVIL_SECRET_ENCRYPTION_KEY, 1234, 64 hexadecimal digits",
        "ANVIL_CLUSTER_SECRET, short, openssl rand -hex 32",
    })
    void invalidValueIsRefusedWithTheVariableAndTheRemedy(String variable, String value, String fix) {
        assertThatThrownBy(() -> read(Map.of(variable, value)))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll(variable, fix)
                .message()
                .doesNotContain("\n");
    }

    @Test
    void memoryThatTheLauncherIgnoresIsRefused() {
        for (String size : List.of("4g", "1.5GiB", "512MiB")) {
            assertThatThrownBy(() -> read(Map.of("ANVIL_MEMORY", size))).hasMessageContainingAll(size, "at least 1GiB");
        }
    }

    @Test
    void bucketsMayBePublic() {
        assertThat(read(Map.of("ANVIL_BUCKETS", "photos, website:public-read, files:public-list"))
                        .buckets())
                .containsExactly(
                        new InitialBucket("photos", false, false),
                        new InitialBucket("website", true, false),
                        new InitialBucket("files", true, true));
        assertThat(read(Map.of()).buckets()).isEmpty();
    }

    @Test
    void errorMessagesDoNotRevealSecrets() {
        ThrowingCallable start = () -> read(Map.of("JWT_SECRET", "my-weak-secret"));
        assertThatThrownBy(start).message().doesNotContain("my-weak-secret").contains("14 characters");
        assertThatThrownBy(() -> read(Map.of(
                        "GLOBAL_DATABASE_URL", "mysql://u:hush@h/d", "REGIONAL_DATABASE_URL", "postgres://u@h/d")))
                .hasMessageContaining("GLOBAL_DATABASE_URL")
                .message()
                .doesNotContain("hush");
    }

    @Test
    void managementPortIsReplacedIfItWasNotSetExplicitly() throws IOException {
        try (ServerSocket taken = new ServerSocket()) {
            try {
                taken.bind(new InetSocketAddress("127.0.0.1", 20_052));
            } catch (BindException e) {
                assertThat(e).as("another process may use the port").hasMessageContaining("in use");
            }
            assertThat(read(Map.of(), "--roles", "storage,membership")
                            .withFreePorts(_ -> {})
                            .management()
                            .port())
                    .isNotEqualTo(20_052)
                    .isPositive();
            assertThatThrownBy(() -> read(Map.of("MANAGEMENT_BIND_ADDR", "127.0.0.1:20052"), "--roles", "membership")
                            .withFreePorts(_ -> {}))
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessageContaining("port 20052 is already in use");
        }
    }

    @Test
    void consoleIsOptionalAndAvoidsPortsInUse() {
        assertThat(read(Map.of()).console()).contains(new HostPort("127.0.0.1", 9_001));
        assertThat(read(Map.of("CONSOLE_BIND_ADDR", "off")).console()).isEmpty();
        assertThat(read(Map.of(), "--api", "127.0.0.1:0", "--s3", "127.0.0.1:0", "--management", "127.0.0.1:0")
                        .withFreePorts(_ -> {})
                        .console())
                .hasValueSatisfying(address -> assertThat(address.port()).isPositive());
    }

    @Test
    void oneDatabaseUrlAloneIsRefused() {
        assertThatThrownBy(() -> read(Map.of("GLOBAL_DATABASE_URL", "postgres://u:p@h/d")))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("REGIONAL_DATABASE_URL");
    }

    @Test
    void variablesWithTheSameMeaningMustAgree() {
        assertThat(read(Map.of("API_LISTEN_ADDR", "h:1", "GRPC_BIND_ADDR", "h:1"))
                        .api()
                        .port())
                .isEqualTo(1);
        assertThatThrownBy(() -> read(Map.of("API_LISTEN_ADDR", "h:1", "GRPC_BIND_ADDR", "h:2")))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll("API_LISTEN_ADDR", "GRPC_BIND_ADDR");
    }

    @Test
    void existingDrivesAreNeverOmitted() throws IOException {
        for (int drive : List.of(1, 2, 10)) {
            Files.createDirectories(data.resolve("drives").resolve("drive-" + drive));
        }
        assertThat(read(Map.of()).drives().folders()).hasSize(10);
        assertThat(read(Map.of(), "--drives", "12").drives().folders()).hasSize(12);
        assertThatThrownBy(() -> read(Map.of(), "--drives", "6"))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll("--drives", "10");
    }

    @Test
    void portInUseIsReportedWithItsOption() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = String.valueOf(taken.getLocalPort());
            UpSettings settings = read(Map.of(), "--api", "127.0.0.1:0", "--s3", "127.0.0.1:" + port);
            assertThatThrownBy(() -> settings.withFreePorts(_ -> {}))
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessageContainingAll("--s3", port, "in use");
        }
    }

    @Test
    void invalidSettingsOfHttpsAreNamed() {
        assertThatThrownBy(() -> read(Map.of("ANVIL_TLS_CERTIFICATE", "server.pem")))
                .hasMessageContaining("--tls-key");
        assertThatThrownBy(() -> read(Map.of("ANVIL_TLS_KEY", "key.pem"), "--domain", "s3.example.com"))
                .hasMessageContaining("--domain off");
        for (String domain : List.of("https://s3.example.com", "*.example.com", "192.0.2.1", "example.com,")) {
            assertThatThrownBy(() -> read(Map.of(), "--domain", domain)).hasMessageContainingAll("--domain", domain);
        }
        for (String url : List.of("s3.example.com", "https://example.com/s3", "https://user@example.com")) {
            assertThatThrownBy(() -> read(Map.of(), "--public-url", url)).hasMessageContainingAll("--public-url", url);
        }
    }

    @Test
    void publicUrlFollowsFromTheDomainUnlessItIsSet() {
        UpSettings https = read(Map.of(), "--domain", "S3.example.com");
        assertThat(https.publicUrl()).contains("https://s3.example.com");
        assertThat(https.consoleUrl()).contains("https://s3.example.com:9001");
        assertThat(https.s3Url()).isEqualTo("http://127.0.0.1:50051");

        UpSettings proxied = read(Map.of(), "--domain", "off", "--public-url", "https://proxy.example.com/");
        assertThat(proxied.publicUrl()).contains("https://proxy.example.com");
        assertThat(proxied.s3Url()).isEqualTo("http://127.0.0.1:9000");
    }

    @Test
    void portZeroBecomesAFreePort() {
        UpSettings settings =
                read(Map.of(), "--api", "127.0.0.1:0", "--s3", "127.0.0.1:0", "--management", "127.0.0.1:0");
        assertThat(settings.withFreePorts(_ -> {}).api().port()).isPositive();
    }
}
