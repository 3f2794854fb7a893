package dev.anvil.cli.manifest;

import static java.util.Objects.requireNonNull;

import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.client.GatewayConnection;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "apply",
        description = "Make buckets, users, keys and policies match a YAML file.",
        footer = {
            "",
            "Example of a file (all fields are in docs/operations/apply.md):",
            "  buckets:",
            "    photos: {versioning: enabled, quota: 500GiB}",
            "  users:",
            "    shop:",
            "      write: [photos]",
            "      keys: [{id: shop-key, secret: {env: SHOP_SECRET}}]",
            "",
            "A file with a mistake changes nothing. The command can be repeated at any time."
        })
public final class ApplyCommand implements Callable<Integer> {
    private static final Duration PAUSE = Duration.ofSeconds(3);

    /** A new store creates its first access key after the gateways have started. */
    private static final Set<Status.Code> NOT_READY = Set.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.UNAUTHENTICATED,
            Status.Code.UNIMPLEMENTED);

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Parameters(paramLabel = "FILE", description = "The file, or - for standard input.")
    private Path file = Path.of("");

    @Mixin
    private final ConsentMixin consent = new ConsentMixin();

    @Option(
            names = "--prune",
            description = "Also delete what the sections of the file omit, but never buckets or super-admins.")
    private boolean prune;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Wait this long for a store that is still starting, for example 5m.")
    private Duration wait = Duration.ZERO;

    @Option(
            names = "--allow",
            paramLabel = "LIST",
            description = "The variables, files and folders from which the file may read secrets, for example"
                    + " SHOP_SECRET,secrets/. Default: ANVIL_APPLY_ALLOW, or none.")
    private List<String> allowed = new ArrayList<>();

    @Override
    public Integer call() {
        Map<String, String> environment = new HashMap<>(System.getenv());
        if (!allowed.isEmpty()) {
            environment.put(ManifestReferences.ALLOW, String.join(",", allowed));
        }
        ManifestFile manifest = ManifestFile.read(file, environment);
        Instant deadline = Instant.now().plus(wait);
        Retry untilReady = Retry.of(
                "apply",
                RetryConfig.custom()
                        .maxAttempts(Integer.MAX_VALUE)
                        .waitDuration(PAUSE)
                        .retryOnException(failure -> failure instanceof StatusRuntimeException e
                                && NOT_READY.contains(e.getStatus().getCode())
                                && Instant.now().isBefore(deadline))
                        .build());
        untilReady.getEventPublisher().onRetry(event -> {
            Throwable failure = requireNonNull(event.getLastThrowable());
            output.remark("Waiting for the store: " + ErrorMessageFormatter.of(failure));
        });
        return untilReady.executeSupplier(() -> {
            try (GatewayConnection server = connection.open()) {
                ManifestReport report = manifest.apply(server.administration(), prune, consent.isDryRun(), losses -> {
                    boolean _ = consent.permits(output, () -> String.join("\n", losses));
                });
                output.show(report, report::text);
                return 0;
            }
        });
    }
}
