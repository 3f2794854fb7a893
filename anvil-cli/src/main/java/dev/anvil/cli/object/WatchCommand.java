package dev.anvil.cli.object;

import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.ListSnapshotsRequest;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.api.v1.Snapshot;
import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.argument.PointInTimeConverter;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.MessageTimes;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import dev.anvil.status.EnumWords;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the change feed of a bucket. */
@Command(
        name = "watch",
        description = "Print each change of an object as it happens, with its author.",
        footer = {
            "",
            "The first use switches the change feed of the bucket on. With --json, each event is one line.",
            "",
            "Examples:",
            "  anvil bucket watch photos",
            "  anvil bucket watch photos/2026/ --since '2h ago' --no-follow --json"
        })
final class WatchCommand implements Callable<Integer> {
    /** Many proxies end a request after a minute of silence. */
    private static final int WAIT_SECONDS = 50;

    private static final Set<Status.Code> TEMPORARY = EnumSet.of(
            Status.Code.UNAVAILABLE,
            Status.Code.RESOURCE_EXHAUSTED,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.CANCELLED);

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Parameters(
            paramLabel = "BUCKET[/PREFIX]",
            converter = ObjectReference.WithPrefix.class,
            description = "The bucket, or the objects with a prefix.")
    private ObjectReference objects = new ObjectReference("", "");

    @ArgGroup
    private Start start = new Start();

    @Option(names = "--no-follow", description = "Stop at the end of the feed instead of waiting for more.")
    private boolean noFollow;

    static final class Start {
        @Option(
                names = "--since",
                paramLabel = "WHEN",
                converter = PointInTimeConverter.class,
                description = "Begin in the past: " + PointInTimeConverter.FORMS + ".")
        private @Nullable PointInTime since;

        @Option(names = "--cursor", paramLabel = "CURSOR", description = "Continue after the event with this cursor.")
        private @Nullable String cursor;
    }

    @Override
    public Integer call() {
        try (GatewayConnection server = connection.open()) {
            ReadEventsRequest.Builder request = firstRequest(server);
            EventPage page = server.feed().readEvents(request.build());
            Instant completeSince = MessageTimes.instant(page.getCompleteSince());
            if (start.since instanceof PointInTime.Time(Instant time) && time.isBefore(completeSince)) {
                output.remark("The feed begins at " + HumanReadableText.localTime(completeSince)
                        + ". Earlier changes are not shown; `anvil diff` finds them in the history.");
            }
            if (!noFollow) {
                output.remark("Watching " + objects + ". Press Ctrl+C to stop.");
                request.setWaitSeconds(WAIT_SECONDS);
            } else if (start.since == null && start.cursor == null) {
                output.remark("The feed ends at the cursor " + page.getCursor()
                        + ". Add --since or --cursor to see earlier changes.");
            }
            Retry retry = retry();
            while (print(page) && (page.getMore() || !noFollow)) {
                request.setCursor(page.getCursor());
                page = retry.executeSupplier(() -> read(server, request.build()));
            }
        }
        return 0;
    }

    private ReadEventsRequest.Builder firstRequest(GatewayConnection server) {
        ReadEventsRequest.Builder request =
                ReadEventsRequest.newBuilder().setBucket(objects.bucket()).setPrefix(objects.key());
        return switch (start.since) {
            case null -> start.cursor == null ? request : request.setCursor(start.cursor);
            case PointInTime.Time(Instant time) -> request.setSince(MessageTimes.message(time));
            case PointInTime.SnapshotName(String name) -> request.setCursor(cursorOf(server, name));
        };
    }

    private String cursorOf(GatewayConnection server, String name) {
        Snapshot snapshot = server
                .history()
                .listSnapshots(ListSnapshotsRequest.newBuilder()
                        .setBucket(objects.bucket())
                        .build())
                .getSnapshotsList()
                .stream()
                .filter(listed -> listed.getName().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new CommandFailure("bucket '" + objects.bucket() + "' has no snapshot '" + name + "'"));
        if (snapshot.getCursor().isEmpty()) {
            throw new CommandFailure(
                    "the change feed was off when the snapshot '" + name + "' was created: create one with --cursor");
        }
        return snapshot.getCursor();
    }

    private static EventPage read(GatewayConnection server, ReadEventsRequest request) {
        try {
            return server.feed().readEvents(request);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNAUTHENTICATED) {
                throw e;
            }
            // The access token may have ended during the wait. This call fetches a new one.
            return server.feed().readEvents(request);
        }
    }

    /** Outlasts a restart of the server, after which the cursor continues without a gap. */
    private Retry retry() {
        Retry retry = Retry.of(
                "watch",
                RetryConfig.custom()
                        .maxAttempts(noFollow ? 5 : 1_000)
                        .intervalFunction(IntervalFunction.ofExponentialRandomBackoff(
                                Duration.ofMillis(500), 2, Duration.ofSeconds(10)))
                        .retryOnException(failure ->
                                TEMPORARY.contains(Status.fromThrowable(failure).getCode()))
                        .build());
        retry.getEventPublisher().onRetry(attempt -> {
            if (attempt.getNumberOfRetryAttempts() == 1) {
                output.remark("The server is unavailable or busy. Trying again from the same cursor.");
            }
        });
        return retry;
    }

    /** Returns whether the output is still open. */
    private boolean print(EventPage page) {
        for (Event event : page.getEventsList()) {
            if (!output.showLine(event, () -> line(event))) {
                return false;
            }
        }
        return true;
    }

    private static String line(Event event) {
        return "%s  %-15s  %10s  %s%s%s"
                .formatted(
                        HumanReadableText.localTime(MessageTimes.instant(event.getTime())),
                        EnumWords.of(event.getType()),
                        event.getVersion().getEtag().isEmpty()
                                ? ""
                                : new HumanReadableBytes(event.getVersion().getSize()),
                        event.getKey(),
                        event.hasAuthor() ? "  by " + event.getAuthor().getName() : "",
                        event.getCause() == Event.Cause.REQUEST ? "" : " (" + EnumWords.of(event.getCause()) + ")");
    }
}
