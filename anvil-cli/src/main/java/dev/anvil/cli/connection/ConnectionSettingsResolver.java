package dev.anvil.cli.connection;

import dev.anvil.client.CaFile;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Determines the server for a command, in this order: the data folder or profile on the command line; the environment,
 * as set by sourcing {@code anvil.env}; the profile named default; an instance in the default data folder of the
 * current directory.
 */
final class ConnectionSettingsResolver {
    private static final String DEFAULT_REGION = "us-east-1";

    private final Map<String, String> environment;
    private final Path defaultData;
    private final Consumer<String> notices;

    ConnectionSettingsResolver(Map<String, String> environment, Path defaultData, Consumer<String> notices) {
        this.environment = environment;
        this.defaultData = defaultData;
        this.notices = notices;
    }

    ConnectionSettings find(
            @Nullable Path data, @Nullable String profile, @Nullable String endpoint, @Nullable Path caFile) {
        EnvFile source = source(data, profile, endpoint);
        String address = endpoint != null ? endpoint : required(source, InstanceVariables.ENDPOINT);
        return ConnectionSettings.of(
                address,
                required(source, InstanceVariables.ACCESS_KEY_ID),
                required(source, InstanceVariables.SECRET_ACCESS_KEY),
                source.get(InstanceVariables.SESSION_TOKEN).orElse(""),
                source.get(InstanceVariables.REGION).orElse(DEFAULT_REGION),
                Optional.ofNullable(caFile)
                        .or(() -> source.get(InstanceVariables.CA_FILE)
                                .filter(file -> !file.isBlank())
                                .map(Path::of))
                        .map(CaFile::new));
    }

    /** Returns the address of S3 for links, if it is known for the server that {@link #find} returns. */
    Optional<URI> s3Endpoint(@Nullable Path data, @Nullable String profile, @Nullable String endpoint) {
        if (endpoint != null) {
            return Optional.empty();
        }
        EnvFile source = source(data, profile, null);
        return source.get(InstanceVariables.PUBLIC_URL)
                .filter(url -> !url.isBlank())
                .or(() -> source.get(InstanceVariables.S3_ENDPOINT))
                .map(URI::create);
    }

    Optional<String> clusterSecret(@Nullable Path data, @Nullable String profile, @Nullable String endpoint) {
        return source(data, profile, endpoint)
                .get(InstanceVariables.CLUSTER_SECRET)
                .or(() -> Optional.ofNullable(environment.get(InstanceVariables.CLUSTER_SECRET)))
                .filter(secret -> !secret.isEmpty());
    }

    /**
     * An instance on this machine can say more than its API, for example that it is stopped. It is therefore preferred
     * to the default profile, and to an environment that only repeats its {@code anvil.env}.
     */
    Optional<Path> localFolder(@Nullable Path data, @Nullable String profile, @Nullable String endpoint) {
        if (data != null || profile != null || endpoint != null) {
            return Optional.ofNullable(data);
        }
        String address = environment.getOrDefault(InstanceVariables.ENDPOINT, "");
        boolean isLocal = address.isBlank()
                ? Files.isDirectory(defaultData)
                        || Profiles.of(environment).find(Profiles.DEFAULT).isEmpty()
                : readInstance(defaultData)
                        .flatMap(instance -> instance.get(InstanceVariables.ENDPOINT))
                        .filter(address::equals)
                        .isPresent();
        return isLocal ? Optional.of(defaultData) : Optional.empty();
    }

    private EnvFile source(@Nullable Path data, @Nullable String profile, @Nullable String endpoint) {
        if (data != null) {
            return readInstance(data).orElseThrow(() -> notRunning(data));
        }
        Profiles profiles = Profiles.of(environment);
        if (profile != null) {
            return profiles.find(profile)
                    .orElseThrow(() -> new CommandFailure("unknown profile '" + profile + "' (" + profiles.file(profile)
                            + "): create it with `anvil login --profile " + profile + "`"));
        }
        if (endpoint != null || environment.containsKey(InstanceVariables.ENDPOINT)) {
            return new EnvFile(connectionVariables());
        }
        return profiles.find(Profiles.DEFAULT).or(this::readDefaultInstance).orElseThrow(this::noServer);
    }

    private CommandFailure noServer() {
        if (Files.isDirectory(defaultData)) {
            return new CommandFailure("no running instance in " + defaultData + ": start it with `anvil up`, or choose"
                    + " another store with --data DIR or --profile NAME");
        }
        return new CommandFailure(
                "no server is configured: start one with `anvil up`, or give --data DIR for an instance"
                        + " on this machine, or --profile NAME after `anvil login`, or set ANVIL_ENDPOINT,"
                        + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    }

    /** The command may be meant for a store in another directory, or on a disk that is not mounted. */
    private Optional<EnvFile> readDefaultInstance() {
        if (Files.exists(new DataFolder(defaultData).ephemeralMark())) {
            notices.accept("anvil: using the ephemeral store in " + defaultData + ", which keeps nothing");
        }
        return readInstance(defaultData);
    }

    private Map<String, String> connectionVariables() {
        Map<String, String> variables = new java.util.LinkedHashMap<>();
        for (String name : new String[] {
            InstanceVariables.ENDPOINT,
            InstanceVariables.PUBLIC_URL,
            InstanceVariables.CA_FILE,
            InstanceVariables.ACCESS_KEY_ID,
            InstanceVariables.SECRET_ACCESS_KEY,
            InstanceVariables.SESSION_TOKEN,
            InstanceVariables.REGION
        }) {
            String value = environment.get(name);
            if (value != null) {
                variables.put(name, value);
            }
        }
        return variables;
    }

    private static Optional<EnvFile> readInstance(Path data) {
        DataFolder folder = new DataFolder(data);
        // Only the commands that need the cluster secret depend on the file of the node.
        Path file = Files.isReadable(folder.nodeEnv()) ? folder.nodeEnv() : folder.env();
        try {
            return Files.exists(folder.env()) ? Optional.of(EnvFile.read(file)) : Optional.empty();
        } catch (IOException e) {
            throw new CommandFailure(file + " cannot be read: " + FailureMessage.of(e), e);
        }
    }

    private static CommandFailure notRunning(Path data) {
        return new CommandFailure("no running instance in " + data + ": start it with `anvil up --data " + data + "`");
    }

    private static String required(EnvFile source, String name) {
        return source.get(name)
                .filter(value -> !value.isBlank())
                .orElseThrow(() -> new CommandFailure(
                        name + " is not set: use --data DIR, or --profile NAME after `anvil login`, or set it"));
    }
}
