package dev.anvil.cli.history;

import dev.anvil.api.v1.Author;
import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.CancelChangeRequest;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.MassDeletion;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.api.v1.UnreliablePeriod;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.SnapshotSchedule;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import java.time.Duration;
import java.time.Instant;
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
        description = "Show how far a bucket can be restored and its last restores and merges, or set the retention.")
public final class BucketHistoryCommand implements Callable<Integer> {
    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Mixin
    private final ConsentMixin consent = new ConsentMixin();

    @Parameters(paramLabel = "BUCKET", converter = BucketNameConverter.class, description = "The name of the bucket.")
    private String bucket = "";

    @Option(
            names = "--retention",
            paramLabel = "DURATION",
            converter = HistoryRetention.Converter.class,
            description =
                    "How long deleted and overwritten objects are kept: for example 7d, off, or default. Older history is deleted for good.")
    private @Nullable HistoryRetention retention;

    @Option(names = "--cancel", description = "Cancel the restore, undeletion, undo or merge that is being prepared.")
    private boolean cancel;

    @Option(names = "--dismiss", description = "End the warning about a mass deletion without undoing it.")
    private boolean dismiss;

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
        if (cancel && (retention != null || dismiss)) {
            throw new CommandFailure("nothing was changed: give --cancel without other changes");
        }
        if ((retention != null || consent.isDryRun()) && !history.permits(consent, server -> loss(read(server)))) {
            return 0;
        }
        String cancelled = cancel ? history.send(this::cancelRunningChange) : "";
        History state = history.send(this::applySettings);
        return history.show(
                state,
                () -> cancelled
                        + settings(state)
                        + changes(state.getChangesList(), MessageTimes.instant(state.getEarliest()))
                        + (state.hasMassDeletion() ? massDeletion(state.getMassDeletion()) : ""));
    }

    private String loss(History state) {
        return retention == null ? "" : loss(state, retention.duration());
    }

    /** Returns what a new retention deletes, or an empty text. An empty retention is that of the installation. */
    public static String loss(History state, Optional<Duration> retention) {
        long bytes = state.getHistoryBytes() - state.getSnapshotBytes();
        if (bytes <= 0) {
            return "";
        }
        Duration covered =
                Duration.between(MessageTimes.instant(state.getEarliest()), MessageTimes.instant(state.getNow()));
        // The default is not known here, so it may be shorter.
        boolean shortens =
                retention.map(wanted -> wanted.compareTo(covered) < 0).orElse(!state.getDefaultRetention());
        return shortens
                ? "The history has " + new HumanReadableBytes(bytes) + " and goes back to "
                        + HistoryOutputFormatter.time(state.getEarliest())
                        + ". The part that is older than the new retention is deleted for good."
                : "";
    }

    /** Makes the changes that the options ask for, and returns the history. */
    private History applySettings(HistoryServiceBlockingStub server) {
        if (retention == null && !dismiss) {
            return read(server);
        }
        var request = PutHistorySettingsRequest.newBuilder().setBucket(bucket).setDismissMassDeletion(dismiss);
        if (retention != null) {
            retention
                    .duration()
                    .map(MessageTimes::message)
                    .ifPresentOrElse(request::setRetention, () -> request.setDefaultRetention(true));
        }
        return server.putHistorySettings(request.build());
    }

    private History read(HistoryServiceBlockingStub server) {
        return server.getHistory(
                GetHistoryRequest.newBuilder().setBucket(bucket).build());
    }

    /** Returns the paragraph that confirms the cancellation. */
    private String cancelRunningChange(HistoryServiceBlockingStub server) {
        BucketChange running = read(server).getChangesList().stream()
                .filter(change -> !HistoryMessages.hasEnded(change))
                .findFirst()
                .orElseThrow(() -> new CommandFailure("nothing was cancelled: no restore or merge of " + bucket
                        + " is running. `" + history.command("history", bucket) + "` shows how to undo the last ones"));
        var _ = server.cancelChange(CancelChangeRequest.newBuilder()
                .setBucket(bucket)
                .setChangeId(running.getChangeId())
                .build());
        return "cancelled the " + HistoryOutputFormatter.lowerCase(running.getKind()) + " that started at "
                + HistoryOutputFormatter.time(running.getStarted()) + "; it has changed nothing\n\n";
    }

    private String settings(History state) {
        Table table = new Table("bucket", bucket);
        Branch branch = state.getBranch();
        if (state.hasBranch()) {
            table.row(
                    "branch of",
                    branch.getBaseBucket() + " as of " + HistoryOutputFormatter.time(branch.getBaseTime()));
        }
        table.row(
                "retention",
                (HistoryMessages.isOn(state)
                                ? HumanDurationFormat.format(MessageTimes.duration(state.getRetention()))
                                : "off")
                        + (state.getDefaultRetention() ? " (the default)" : ""));
        if (HistoryMessages.isOn(state)) {
            table.row(
                    "can be restored to",
                    "any time since " + HistoryOutputFormatter.earliestTime(MessageTimes.instant(state.getEarliest())));
            if (HistoryMessages.isShorterThanRetention(state)) {
                table.row(
                        "  not earlier",
                        "older changes were deleted early, because of space, a quota or a shorter retention");
            }
            for (UnreliablePeriod period : state.getUnreliablePeriodsList()) {
                table.row(
                        "  except",
                        HistoryOutputFormatter.time(period.getStart()) + " to "
                                + HistoryOutputFormatter.earliestTime(MessageTimes.instant(period.getEnd()))
                                + ", because the clock of the database was wrong; snapshots are exact");
            }
        }
        return table.row("size of the history", new HumanReadableBytes(state.getHistoryBytes()))
                .row("  kept for snapshots and branches", new HumanReadableBytes(state.getSnapshotBytes()))
                .row("snapshot schedule", SnapshotSchedule.format(SnapshotSchedule.of(state)))
                .render();
    }

    private String changes(List<BucketChange> changes, Instant earliest) {
        Table table = new Table("STARTED", "CHANGE", "PREFIX", "STATE", "ADDED", "REPLACED", "DELETED", "UNDO WITH");
        for (BucketChange change : changes) {
            table.row(
                    HistoryOutputFormatter.time(change.getStarted()),
                    HistoryOutputFormatter.lowerCase(change.getKind()),
                    change.getPrefix().isEmpty() ? "-" : HumanReadableText.escaped(change.getPrefix()),
                    HistoryMessages.isVisible(change) && HistoryMessages.objects(change) == 0
                            ? "changed nothing"
                            : HistoryOutputFormatter.lowerCase(change.getState()),
                    change.getAdded(),
                    change.getReplaced(),
                    change.getDeleted(),
                    change.getUndoAt().isEmpty()
                                    || HistoryMessages.objects(change) == 0
                                    || MessageTimes.instant(change.getStarted()).isBefore(earliest)
                            ? "-"
                            : history.undoCommand(new ObjectSelection(bucket, change.getPrefix(), false), change));
        }
        return changes.isEmpty() ? "" : "\n" + table.render();
    }

    private String massDeletion(MassDeletion deletion) {
        return "\nwarning: " + HumanReadableText.count(deletion.getObjects(), "object")
                + " were deleted or overwritten since "
                + HistoryOutputFormatter.time(deletion.getStarted())
                + (deletion.hasAuthor() ? " by " + deletion.getAuthor().getName() : "")
                + (deletion.getUndoAt().isEmpty()
                        ? "\nthe history no longer covers all of it; to list what can still be undone: "
                                + history.command("undo", bucket)
                        : "\nto undo deletions and overwrites by "
                                + (deletion.hasAuthor() ? "this author since then" : "all authors in that period")
                                + ": " + undoCommand(deletion))
                + "\nto dismiss this warning: " + history.command("history", bucket, "--dismiss");
    }

    /** A name would also select the other keys of a user whose key was stolen, and the key of a role other sessions. */
    private String undoCommand(MassDeletion deletion) {
        Author author = deletion.getAuthor();
        boolean isUser =
                !author.getName().contains("/") && author.getAccessKeyId().matches("\\p{Alnum}[^:]*");
        return history.undoCommand(ObjectSelection.wholeBucket(bucket)
                .undo(isUser ? author.getAccessKeyId() : author.getId(), deletion.getUndoAt())
                .setUntil(deletion.getUndoUntil())
                .setKeepNew(true)
                .build());
    }
}
