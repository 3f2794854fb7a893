package dev.anvil.cli.history;

import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.cli.output.HumanReadableText;
import dev.anvil.cli.output.Table;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.history.Branch;
import dev.anvil.client.history.BucketChangeInfo;
import dev.anvil.client.history.BucketHistory;
import dev.anvil.client.history.HistoryServiceClient;
import dev.anvil.client.history.HumanDurationFormat;
import dev.anvil.client.history.SnapshotSchedule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Shows the history of a bucket, and sets its retention. */
@Command(
        name = "history",
        description = "Show how far a bucket can be restored and its last restores and merges, or set the retention.",
        mixinStandardHelpOptions = true)
public final class BucketHistoryCommand implements Callable<Integer> {
    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Parameters(paramLabel = "BUCKET", converter = BucketNameConverter.class, description = "The name of the bucket.")
    private String bucket = "";

    @Option(
            names = "--retention",
            paramLabel = "DURATION",
            converter = HistoryRetention.Converter.class,
            description =
                    "How long deleted and overwritten objects are kept: for example 7d, off, or default. Older history is deleted for good.")
    private @Nullable HistoryRetention retention;

    @Option(names = "--cancel", description = "Cancel the restore, undeletion or merge that is being prepared.")
    private boolean cancel;

    /** @param duration empty for the retention of the installation */
    private record HistoryRetention(Optional<Duration> duration) {
        static final class Converter implements ITypeConverter<HistoryRetention> {
            @Override
            public HistoryRetention convert(String text) {
                return new HistoryRetention(
                        switch (text) {
                            case "default" -> Optional.empty();
                            case "off", "0" -> Optional.of(Duration.ZERO);
                            default ->
                                Optional.of(HumanDurationFormat.parse(text)
                                        .orElseThrow(() -> new TypeConversionException("'" + text
                                                + "' is not a retention: write for example 12h, 7d, off or default")));
                        });
            }
        }
    }

    @Override
    public Integer call() {
        String cancelled = cancel ? history.send(this::cancelRunningChange) : "";
        BucketHistory state = history.send(server -> retention == null
                ? server.describe(bucket)
                : retention
                        .duration()
                        .map(duration -> server.setRetention(bucket, duration))
                        .orElseGet(() -> server.useDefaultRetention(bucket)));
        return history.show(
                state,
                () -> cancelled + settings(state) + changes(state.changes()) + massDeletion(state.massDeletion()));
    }

    /** Returns the paragraph that confirms the cancellation. */
    private String cancelRunningChange(HistoryServiceClient server) {
        BucketChangeInfo running = server.describe(bucket).changes().stream()
                .filter(change -> !change.hasEnded())
                .findFirst()
                .orElseThrow(() -> new ClientFailure("nothing was cancelled: no restore or merge of " + bucket
                        + " is running. `" + history.command("history", bucket) + "` shows how to undo the last ones"));
        server.cancel(bucket, running.id());
        return "cancelled the " + HistoryOutputFormatter.lowerCase(running.kind()) + " that started at "
                + HistoryOutputFormatter.time(running.started()) + "; it has changed nothing\n\n";
    }

    private String settings(BucketHistory state) {
        Table table = new Table("bucket", bucket);
        Branch branch = state.branch();
        if (branch != null) {
            table.row("branch of", branch.baseBucket() + " as of " + HistoryOutputFormatter.time(branch.baseTime()));
        }
        table.row(
                "retention",
                (state.isOn() ? HumanDurationFormat.format(state.retention()) : "off")
                        + (state.defaultRetention() ? " (the default)" : ""));
        if (state.isOn()) {
            table.row("can be restored to", "any time since " + HistoryOutputFormatter.earliestTime(state.earliest()));
            for (BucketHistory.UnreliablePeriod period : state.unreliablePeriods()) {
                table.row(
                        "  except",
                        HistoryOutputFormatter.time(period.start()) + " to "
                                + HistoryOutputFormatter.earliestTime(period.end())
                                + ", because the clock of the database was wrong; snapshots are exact");
            }
        }
        return table.row("size of the history", new HumanReadableBytes(state.historyBytes()))
                .row("  kept for snapshots and branches", new HumanReadableBytes(state.snapshotBytes()))
                .row("snapshot schedule", SnapshotSchedule.format(state.schedules()))
                .render();
    }

    private static String changes(List<BucketChangeInfo> changes) {
        Table table =
                new Table("STARTED", "CHANGE", "PREFIX", "STATE", "ADDED", "REPLACED", "DELETED", "UNDO WITH --to");
        for (BucketChangeInfo change : changes) {
            table.row(
                    HistoryOutputFormatter.time(change.started()),
                    HistoryOutputFormatter.lowerCase(change.kind()),
                    change.prefix().isEmpty() ? "-" : HumanReadableText.escaped(change.prefix()),
                    HistoryOutputFormatter.lowerCase(change.state()),
                    change.added(),
                    change.replaced(),
                    change.deleted(),
                    change.undoAt().isEmpty() || change.objects() == 0 ? "-" : change.undoAt());
        }
        return changes.isEmpty() ? "" : "\n" + table.render();
    }

    private String massDeletion(BucketHistory.@Nullable MassDeletion deletion) {
        if (deletion == null) {
            return "";
        }
        String undo = history.command("restore", bucket, "--to", deletion.undoAt(), "--keep-new");
        return "\nwarning: " + HumanReadableText.count(deletion.objects(), "object")
                + " were deleted or overwritten since "
                + HistoryOutputFormatter.time(deletion.started()) + "\nto list them: " + undo
                + " --dry-run\nto undo this: "
                + undo;
    }
}
