package dev.anvil.standalone.setting;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.runtime.setting.KnownSetting;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of {@code up}. {@link KnownSetting} assigns each to a variable, by which the code reads it. */
public final class UpOptions {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = DataFolder.DEFAULT,
            description = "The data folder (default: ${DEFAULT-VALUE}). ANVIL_DATA")
    Path data = DataFolder.defaultPath(System.getenv());

    @Option(
            names = "--network",
            paramLabel = "ADDRESS",
            description = "The address at which other machines reach this one. S3, API and gossip then listen on all"
                    + " interfaces (default: this machine only). ANVIL_NETWORK")
    @Nullable
    String network;

    @Option(
            names = "--domain",
            paramLabel = "NAMES",
            description = "Serve HTTPS for these host names, with a certificate of Let's Encrypt, whose terms you"
                    + " accept with this option; or off. Needs the ports 80 and 443. ANVIL_TLS_DOMAIN")
    @Nullable
    String domain;

    @Option(
            names = "--tls-certificate",
            paramLabel = "FILE",
            description = "Serve HTTPS with the certificate and chain in this PEM file, or off. ANVIL_TLS_CERTIFICATE")
    @Nullable
    String tlsCertificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "The PEM file with the key of that certificate, or off. ANVIL_TLS_KEY")
    @Nullable
    String tlsKey;

    @Option(
            names = "--public-url",
            paramLabel = "URL",
            description = "The address of S3 in links and shown commands, for example that of a proxy; or off"
                    + " (default: from the certificate). ANVIL_PUBLIC_URL")
    @Nullable
    String publicUrl;

    @Option(
            names = "--api",
            paramLabel = "HOST:PORT",
            description =
                    "The shared address of gRPC and S3 (default: 127.0.0.1:50051). API_LISTEN_ADDR, GRPC_BIND_ADDR")
    @Nullable
    String api;

    @Option(
            names = "--s3",
            paramLabel = "HOST:PORT",
            description = "The address of S3 alone (default: 127.0.0.1:9000). HTTP_BIND_ADDR")
    @Nullable
    String s3;

    @Option(
            names = "--cluster",
            paramLabel = "MULTIADDR",
            description = "The address for gossip between nodes (default: /ip4/127.0.0.1/udp/7443/quic-v1)."
                    + " CLUSTER_LISTEN_ADDR, QUIC_BIND_ADDR")
    @Nullable
    String cluster;

    @Option(
            names = "--management",
            paramLabel = "HOST:PORT",
            description = "The address of health checks and metrics (default: 127.0.0.1:20052). MANAGEMENT_BIND_ADDR")
    @Nullable
    String management;

    @Option(
            names = "--console",
            paramLabel = "HOST:PORT",
            description = "The address of the web console, or off (default: 127.0.0.1:9001). CONSOLE_BIND_ADDR")
    @Nullable
    String console;

    @Option(
            names = "--drives",
            paramLabel = "PATHS",
            parameterConsumer = DriveSelection.PathArguments.class,
            description =
                    "The disks, as a list or a pattern such as /mnt/d{1...6}; or a number of folders in DIR/drives"
                            + " (default: those of the last start, at first 6). ANVIL_DRIVES")
    @Nullable
    String drives;

    @Option(
            names = "--region",
            paramLabel = "NAME",
            description = "The name of the region (default: us-east-1, with which clients may name any region). REGION")
    @Nullable
    String region;

    @Option(names = "--init-cluster", description = "Start a new cluster with this node as the first. INIT_CLUSTER")
    @Nullable
    Boolean initCluster;

    @Option(
            names = "--roles",
            paramLabel = "ROLES",
            description = "The services that this node runs: some of gateway, metadata, storage, membership, worker,"
                    + " separated by commas (default: all). ANVIL_ROLES")
    @Nullable
    String roles;

    @Option(
            names = "--buckets",
            paramLabel = "NAMES",
            description = "Buckets to create if they do not exist, for example photos,website:public-read."
                    + " ANVIL_BUCKETS")
    @Nullable
    String buckets;

    @Option(
            names = "--seed",
            paramLabel = "FOLDER",
            description = "Load each subfolder as a bucket before the store is ready, once. ANVIL_SEED")
    @Nullable
    String seed;

    @Option(
            names = "--backup-to",
            paramLabel = "PLACE",
            description = "A folder or the URL of a bucket for daily backups, or off. ANVIL_BACKUP_TO")
    @Nullable
    String backupTo;

    /** By the names of their variables. */
    Map<String, String> defaults = Map.of();

    public UpOptions() {}

    public UpOptions(Path data, Map<String, String> defaults) {
        this.data = data;
        this.defaults = Map.copyOf(defaults);
    }

    /** Returns the options that are given, by the names of their variables. */
    Map<String, String> byVariable() {
        CommandSpec command = CommandSpec.forAnnotatedObject(this);
        Map<String, String> given = new HashMap<>();
        for (KnownSetting setting : KnownSetting.values()) {
            setting.option()
                    .filter(_ -> setting != KnownSetting.ANVIL_DATA)
                    .map(command::findOption)
                    .map(option -> option.<@Nullable Object>getValue())
                    .ifPresent(
                            value -> given.put(setting.name(), value.toString().strip()));
        }
        return given;
    }

    /** The data folder. */
    public DataFolder folder() {
        return new DataFolder(data);
    }
}
