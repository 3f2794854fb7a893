package dev.anvil.cli.auth;

import dev.anvil.cli.connection.Profiles;
import dev.anvil.cli.output.Terminal;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "configure",
        description = "Save an endpoint and credentials in a profile. Asks for missing values.",
        footer = {
            "",
            "Examples:",
            "  anvil configure",
            "  anvil configure --profile work --endpoint https://s3.example.com \\",
            "    --client-id AKIA...",
            "  anvil configure --profile laptop --data ./anvil-data",
            "",
            "Without a terminal the secret is read from AWS_SECRET_ACCESS_KEY. There is no option for it, because",
            "all users of a machine can see the arguments of commands."
        })
public final class ConfigureCommand implements Callable<Integer> {
    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = Profiles.DEFAULT,
            description = "The profile to write (default: ${DEFAULT-VALUE}).")
    private String profile = Profiles.DEFAULT;

    @Option(names = "--endpoint", paramLabel = "HOST:PORT", description = "The gateway (https://HOST:PORT for TLS).")
    private @Nullable String endpoint;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "A PEM file with the CA that signed the gateway's certificate.")
    private @Nullable Path caFile;

    @Option(names = "--client-id", paramLabel = "ID", description = "The access key of the user.")
    private @Nullable String clientId;

    @Option(names = "--data", paramLabel = "DIR", description = "Copy all values from the instance in DIR.")
    private @Nullable Path data;

    @Override
    public Integer call() throws IOException {
        Map<String, String> variables = new LinkedHashMap<>();
        Map<String, String> defaults = data == null ? System.getenv() : readInstance(data);
        variables.put(
                InstanceVariables.ENDPOINT,
                readValue(endpoint, defaults, InstanceVariables.ENDPOINT, "Endpoint (HOST:PORT)"));
        if (caFile != null) {
            // The path is absolute, because the profile is used from any folder.
            variables.put(
                    InstanceVariables.CA_FILE,
                    caFile.toAbsolutePath().normalize().toString());
        } else if (defaults.containsKey(InstanceVariables.CA_FILE)) {
            variables.put(InstanceVariables.CA_FILE, String.valueOf(defaults.get(InstanceVariables.CA_FILE)));
        }
        variables.put(
                InstanceVariables.ACCESS_KEY_ID,
                readValue(clientId, defaults, InstanceVariables.ACCESS_KEY_ID, "Access key"));
        variables.put(InstanceVariables.SECRET_ACCESS_KEY, readSecret(defaults));
        Path file = Profiles.of(System.getenv()).save(profile, new EnvFile(variables));
        System.out.println("profile '" + profile + "' saved in " + file
                + (profile.equals(Profiles.DEFAULT) ? "" : "; use it with --profile " + profile));
        return 0;
    }

    private static Map<String, String> readInstance(Path data) throws IOException {
        Path file = new DataFolder(data).env();
        if (!Files.exists(file)) {
            throw new CommandFailure(
                    "no running instance in " + data + ": start it with `anvil up --data " + data + "`");
        }
        return EnvFile.read(file).values();
    }

    private String readValue(@Nullable String option, Map<String, String> defaults, String variable, String prompt) {
        String fallback = defaults.get(variable);
        if (option != null || (data != null && fallback != null)) {
            return option != null ? option : String.valueOf(fallback);
        }
        String input = Terminal.ask(prompt + (fallback == null ? ": " : " [" + fallback + "]: "))
                .orElse("");
        return required(input.isBlank() ? fallback : input.strip(), variable);
    }

    private String readSecret(Map<String, String> defaults) {
        String fallback = defaults.get(InstanceVariables.SECRET_ACCESS_KEY);
        if (data != null) {
            return required(fallback, InstanceVariables.SECRET_ACCESS_KEY);
        }
        String input = Terminal.askSecret(fallback == null ? "Secret key: " : "Secret key [from the environment]: ")
                .orElse("");
        return required(input.isEmpty() ? fallback : input, InstanceVariables.SECRET_ACCESS_KEY);
    }

    private static String required(@Nullable String value, String variable) {
        if (value == null || value.isBlank()) {
            throw new CommandFailure(variable + " is missing: enter it when asked, or set it in the environment");
        }
        return value;
    }
}
