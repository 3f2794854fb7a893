package dev.anvil.cli.auth;

import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.connection.Profiles;
import dev.anvil.cli.output.Terminal;
import dev.anvil.cli.signin.SignInSession;
import dev.anvil.cli.signin.TerminalOidcSignIn;
import dev.anvil.client.CaFile;
import dev.anvil.client.signin.OpenIdClient;
import dev.anvil.client.signin.SignInProvider;
import dev.anvil.client.signin.SignInTokens;
import dev.anvil.client.signin.StsClient;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "login",
        description = "Sign in to a store with an access key or your organisation's account, and save a profile.",
        footer = {
            "",
            "Examples:",
            "  anvil login --endpoint https://anvil.example.com:50051 --access-key AKIA...",
            "  anvil login --endpoint https://anvil.example.com:50051",
            "  anvil login --role arn:aws:iam::123456789012:role/readers",
            "",
            "The AWS CLI and SDKs use the session with this line in ~/.aws/config:",
            "  credential_process = anvil auth credential-process"
        })
public final class LoginCommand implements Callable<Integer> {
    private static final Set<String> OPTIONS_FOR_A_KEY = Set.of("--access-key", "--endpoint", "--ca-file", "--profile");

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = Profiles.DEFAULT,
            description = "The profile to write (default: ${DEFAULT-VALUE}).")
    private String profile = Profiles.DEFAULT;

    @Option(
            names = "--endpoint",
            paramLabel = "HOST:PORT",
            description = "The address of the gateway (default: that of the profile, or ANVIL_ENDPOINT).")
    private @Nullable String endpoint;

    @Option(
            names = "--access-key",
            paramLabel = "ID",
            description = "Save this key instead of signing in with a browser. The command asks for the secret, or"
                    + " reads AWS_SECRET_ACCESS_KEY if there is no terminal.")
    private @Nullable String accessKey;

    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            description = "The URL of S3, if a proxy gives it another name than the gRPC API.")
    private @Nullable String s3Endpoint;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "A PEM file with the CA that signed the gateway's certificate.")
    private @Nullable Path caFile;

    @Option(
            names = "--provider",
            paramLabel = "NAME",
            description = "The identity provider, if the gateway offers several.")
    private @Nullable String provider;

    @Option(
            names = "--issuer",
            paramLabel = "URL",
            description = "An OpenID Connect provider that the gateway does not offer. Needs --client-id.")
    private @Nullable String issuer;

    @Option(names = "--client-id", paramLabel = "ID", description = "The client that is registered at the issuer.")
    private @Nullable String clientId;

    @Option(
            names = "--role",
            paramLabel = "ARN",
            defaultValue = "",
            description = "The role to assume (default: the gateway chooses it by your groups).")
    private String role = "";

    @Option(
            names = "--duration",
            paramLabel = "DURATION",
            defaultValue = "1h",
            converter = DurationConverter.class,
            description = "How long the credentials are valid, such as 30m (default: ${DEFAULT-VALUE}).")
    private Duration duration = Duration.ofHours(1);

    @Option(names = "--device", description = "Sign in with a browser on another device.")
    private boolean device;

    @Option(
            names = "--redirect",
            paramLabel = "URL",
            defaultValue = "http://127.0.0.1:0/callback",
            description =
                    "The redirect URL registered at the provider. Port 0 is any free port (default: ${DEFAULT-VALUE}).")
    private URI redirect = URI.create("http://127.0.0.1:0/callback");

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        Profiles profiles = Profiles.of(System.getenv());
        Optional<EnvFile> savedProfile = profiles.read(profile);
        if (accessKey == null
                && savedProfile.isPresent()
                && SignInSession.of(savedProfile.get()).isEmpty()) {
            throw new CommandFailure("the profile '" + profile
                    + "' contains permanent credentials: choose another name with --profile NAME");
        }
        String gateway = endpoint != null
                ? endpoint
                : savedProfile
                        .flatMap(saved -> saved.get(InstanceVariables.ENDPOINT))
                        .or(() -> Optional.ofNullable(System.getenv(InstanceVariables.ENDPOINT)))
                        .orElseThrow(() -> new CommandFailure("give the address of the gateway with --endpoint"));
        URI sts = url(
                s3Endpoint != null || endpoint != null
                        ? Objects.requireNonNullElse(s3Endpoint, gateway)
                        : savedProfile
                                .flatMap(saved -> saved.get(InstanceVariables.S3_ENDPOINT))
                                .orElse(gateway));
        Path ca = caFile != null
                ? caFile.toAbsolutePath().normalize()
                : savedProfile
                        .flatMap(saved -> saved.get(InstanceVariables.CA_FILE))
                        .or(() -> Optional.ofNullable(System.getenv(InstanceVariables.CA_FILE)))
                        .filter(file -> !file.isBlank())
                        .map(file -> Path.of(file).toAbsolutePath())
                        .orElse(null);
        String usage = profile.equals(Profiles.DEFAULT) ? "" : "; use it with --profile " + profile;
        if (accessKey != null) {
            Path file = profiles.save(profile, profileWithKey(gateway, ca, accessKey));
            print("profile '" + profile + "' saved in " + file + usage);
            return 0;
        }
        SignInProvider identityProvider =
                provider(sts, ca).withClientSecret(System.getenv().getOrDefault("ANVIL_SIGN_IN_CLIENT_SECRET", ""));
        SignInTokens tokens;
        try (OpenIdClient client = new OpenIdClient(identityProvider, CaFile.context(null))) {
            TerminalOidcSignIn signIn = new TerminalOidcSignIn(client, this::print);
            tokens = device || !TerminalOidcSignIn.hasBrowser()
                    ? signIn.withOtherDevice()
                    : signIn.withBrowser(redirect);
        }
        SignInSession session = SignInSession.open(gateway, sts, ca, identityProvider, role, duration, tokens);
        profiles.save(profile, session.toProfile());
        print("signed in as " + session.credentials().sessionArn() + " until "
                + session.credentials().expires()
                + usage);
        return 0;
    }

    /** The secret has no option, because all users of a machine can see the arguments of commands. */
    private EnvFile profileWithKey(String gateway, @Nullable Path ca, String id) {
        for (OptionSpec option :
                Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptions()) {
            if (!OPTIONS_FOR_A_KEY.contains(option.longestName())) {
                throw new CommandFailure(option.longestName() + " applies to single sign-on, not to --access-key");
            }
        }
        String secret = Terminal.askSecret("Secret key: ")
                .or(() -> Optional.ofNullable(System.getenv(InstanceVariables.SECRET_ACCESS_KEY)))
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> new CommandFailure(
                        "the secret is missing: enter it in a terminal, or set AWS_SECRET_ACCESS_KEY in a script"));
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put(InstanceVariables.ENDPOINT, gateway);
        variables.put(InstanceVariables.ACCESS_KEY_ID, id);
        variables.put(InstanceVariables.SECRET_ACCESS_KEY, secret);
        if (ca != null) {
            variables.put(InstanceVariables.CA_FILE, ca.toString());
        }
        return new EnvFile(variables);
    }

    private static URI url(String text) {
        try {
            URI url = URI.create(text.contains("://") ? text : "http://" + text);
            return url.getRawPath().isEmpty() ? url.resolve("/") : url;
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("'" + text + "' is not a valid endpoint: give https://HOST:PORT", e);
        }
    }

    private SignInProvider provider(URI s3, @Nullable Path ca) {
        if (issuer != null) {
            if (clientId == null) {
                throw new CommandFailure("--issuer needs --client-id");
            }
            return new SignInProvider(issuer, issuer, clientId, "", SignInProvider.DEFAULT_SCOPES);
        }
        List<SignInProvider> offered;
        try (StsClient sts = new StsClient(s3, CaFile.context(ca == null ? null : new CaFile(ca)))) {
            offered = sts.providers();
        }
        List<SignInProvider> matching = offered.stream()
                .filter(candidate -> provider == null || candidate.name().equals(provider))
                .toList();
        if (matching.size() != 1) {
            throw new CommandFailure(
                    offered.isEmpty()
                            ? "the gateway offers no identity provider: give --access-key, or --issuer and --client-id"
                            : "choose the identity provider with --provider: "
                                    + offered.stream().map(SignInProvider::name).collect(Collectors.joining(", ")));
        }
        return matching.getFirst();
    }

    private void print(String line) {
        if (spec != null) {
            PrintWriter out = spec.commandLine().getOut();
            out.println(line);
            out.flush();
        }
    }
}
