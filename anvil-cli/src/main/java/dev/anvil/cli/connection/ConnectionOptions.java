package dev.anvil.cli.connection;

import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EphemeralFolders;
import io.grpc.Status;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options that select the server and the credentials. */
public final class ConnectionOptions {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Connect to the instance on this machine with the data folder DIR. Its address and credentials are read from there.")
    private @Nullable Path data;

    @Option(names = "--profile", paramLabel = "NAME", description = "Use a profile saved by `anvil login`.")
    private @Nullable String profile;

    @Option(
            names = "--endpoint",
            paramLabel = "HOST:PORT",
            description = "The address of the gateway (https://HOST:PORT for TLS).")
    private @Nullable String endpoint;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "A PEM file with the CA or the certificate of the gateway. No other CA is trusted.")
    private @Nullable Path caFile;

    private final AtomicBoolean hasPrintedNotice = new AtomicBoolean();

    /** Connects to the instance in a data folder. */
    public static ConnectionOptions to(Path data) {
        ConnectionOptions connection = new ConnectionOptions();
        connection.data = data;
        return connection;
    }

    /** Returns the data folder that the options stand for, or empty if they stand for a server that is elsewhere. */
    public Optional<DataFolder> localFolder() {
        return search().localFolder(data, profile, endpoint).map(DataFolder::new);
    }

    /** Returns the address of the gateway. */
    public URI url() {
        return settings().url();
    }

    public GatewayConnection open() {
        return settings().connect();
    }

    /** Returns the same server and credentials for requests of S3. */
    public S3Profile s3() {
        return settings().s3();
    }

    /** Returns the cluster secret from the data folder or the environment. */
    public Optional<String> clusterSecret() {
        return search().clusterSecret(data, profile, endpoint);
    }

    /**
     * Returns the address for links: the port of S3 alone if it is known, because that is the one that gets published.
     */
    public URI linkEndpoint() {
        return search().s3Endpoint(data, profile, endpoint)
                .orElseGet(() -> settings().url());
    }

    /** Returns a message with the address if the server was not reached, or its port does not serve gRPC. */
    public static Optional<String> diagnose(CommandSpec command, Throwable failure) {
        if (Status.fromThrowable(failure).getCode() != Status.Code.UNAVAILABLE
                || RefusalReasonTrailer.isUnavailableBehindGateway(failure)) {
            return Optional.empty();
        }
        return in(command)
                .map(ConnectionOptions::settings)
                .map(server -> server.speaksOnlyHttp1()
                        ? server.url() + " serves only HTTP/1.1, like the port of S3 alone (9000). This command needs"
                                + " the port of gRPC and S3, which is 50051 by default: --endpoint " + server.host()
                                + ":50051"
                        : server.url() + ": " + ErrorMessageFormatter.of(failure));
    }

    private static Optional<ConnectionOptions> in(CommandSpec command) {
        return command.userObject() instanceof ConnectionOptions options
                ? Optional.of(options)
                : command.mixins().values().stream()
                        .flatMap(mixin -> in(mixin).stream())
                        .findFirst();
    }

    /** Returns the options that were given, for a suggested command that reaches the same server. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        add(arguments, "--data", data);
        add(arguments, "--profile", profile);
        add(arguments, "--endpoint", endpoint);
        add(arguments, "--ca-file", caFile);
        return arguments;
    }

    private static void add(List<String> arguments, String option, @Nullable Object value) {
        if (value != null) {
            arguments.addAll(List.of(option, value.toString()));
        }
    }

    private ConnectionSettings settings() {
        return search().find(data, profile, endpoint, caFile);
    }

    private ConnectionSettingsResolver search() {
        return new ConnectionSettingsResolver(
                System.getenv(), EphemeralFolders.onlyOrDefault(System.getenv()), this::printOnce);
    }

    private void printOnce(String notice) {
        if (!hasPrintedNotice.getAndSet(true)) {
            System.err.println(notice);
        }
    }
}
