package dev.anvil.cli.auth;

import dev.anvil.cli.connection.Profiles;
import dev.anvil.cli.signin.SignInSession;
import dev.anvil.client.Json;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "credential-process",
        description = "Print the credentials of a profile for `credential_process` in ~/.aws/config.")
final class CredentialProcessCommand implements Callable<Integer> {
    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = Profiles.DEFAULT,
            description = "The profile (default: ${DEFAULT-VALUE}).")
    private String profile = Profiles.DEFAULT;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        EnvFile saved = Profiles.of(System.getenv())
                .find(profile)
                .orElseThrow(() -> new CommandFailure(
                        "unknown profile '" + profile + "': create it with `anvil login --profile " + profile + "`"));
        Map<String, Object> credentials = new LinkedHashMap<>();
        credentials.put("Version", 1);
        credentials.put(
                "AccessKeyId", saved.get(InstanceVariables.ACCESS_KEY_ID).orElse(""));
        credentials.put(
                "SecretAccessKey",
                saved.get(InstanceVariables.SECRET_ACCESS_KEY).orElse(""));
        SignInSession.of(saved).map(SignInSession::credentials).ifPresent(session -> {
            credentials.put("SessionToken", session.sessionToken());
            credentials.put("Expiration", session.expires().toString());
        });
        if (spec != null) {
            PrintWriter out = spec.commandLine().getOut();
            out.println(Json.of(credentials));
            out.flush();
        }
        return 0;
    }
}
