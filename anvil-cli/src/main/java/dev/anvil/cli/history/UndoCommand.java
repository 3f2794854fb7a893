package dev.anvil.cli.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Burst;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListBurstsRequest;
import dev.anvil.api.v1.ListBurstsResponse;
import dev.anvil.api.v1.UndoRequest;
import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.argument.PointInTimeConverter;
import dev.anvil.cli.output.Table;
import dev.anvil.cli.output.Terminal;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the bursts of a bucket, or takes back what one author did. */
@Command(
        name = "undo",
        description = "Take back what one user, access key or role did, and keep the work of all others.",
        footer = {
            "",
            "Without --by and --since, it lists who has changed the bucket. Otherwise it shows what it will do, and"
                    + " asks. Objects that others have changed afterwards stay as they are. All other objects change"
                    + " at the same moment, and the undo can itself be undone. If the history no longer covers the whole"
                    + " period, it undoes the changes that are left, and then exits with 1.",
            "",
            "Examples:",
            "  anvil undo photos",
            "  anvil undo photos --by ci-job --since '2h ago'"
        })
public final class UndoCommand implements Callable<Integer> {
    private static final int MAX_SUGGESTIONS = 3;

    private static final Duration DEFAULT_PERIOD = Duration.ofDays(1);

    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Parameters(
            paramLabel = "BUCKET[/PREFIX]",
            converter = ObjectReference.WithPrefix.class,
            description = "The bucket or the prefix.")
    private ObjectReference location = new ObjectReference("", "");

    @Option(
            names = "--by",
            paramLabel = "USER_OR_KEY",
            description = "A user, an access key id, a role, or ROLE/SESSION (default: all authors).")
    private @Nullable String by;

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            converter = PointInTimeConverter.class,
            description =
                    "Only changes after this time (default: 24h ago). For example " + PointInTimeConverter.FORMS + ".")
    private @Nullable PointInTime since;

    @Option(
            names = "--until",
            paramLabel = "WHEN",
            converter = PointInTimeConverter.class,
            description = "Only changes up to this time.")
    private @Nullable PointInTime until;

    @Option(names = "--single-key", description = "Only the object whose key is PREFIX.")
    private boolean singleKey;

    @Option(
            names = "--keep-new",
            description =
                    "Keep the objects that the author has added, and bring them back if the author has deleted them.")
    private boolean keepNew;

    @Option(names = "--yes", description = "Do not ask.")
    private boolean confirmed;

    @Mixin
    private final ChangeMixin change = new ChangeMixin();

    @Override
    public Integer call() {
        if (singleKey && location.key().isEmpty()) {
            throw new CommandFailure("--single-key needs an object: write BUCKET/KEY");
        }
        if (by != null && by.isEmpty()) {
            // An empty variable in a script must not select all authors.
            throw new CommandFailure("--by is empty: name a user, an access key or a role");
        }
        ObjectSelection objects = new ObjectSelection(location.bucket(), location.key(), singleKey);
        if (by != null || since != null) {
            return history.withBucket(objects.bucket(), server -> undo(server.history(), objects));
        }
        if (confirmed || keepNew || until != null) {
            throw new CommandFailure("nothing was changed: choose what to undo with --by or --since");
        }
        ListBurstsResponse bursts = history.withBucket(
                objects.bucket(),
                server -> server.history()
                        .listBursts(ListBurstsRequest.newBuilder()
                                .setBucket(objects.bucket())
                                .build()));
        return history.show(bursts, () -> list(bursts.getBurstsList(), objects));
    }

    private String list(List<Burst> bursts, ObjectSelection objects) {
        if (bursts.isEmpty()) {
            return "the history of " + objects.bucket() + " has no changes of the last week";
        }
        Table table = new Table("SINCE", "UNTIL", "AUTHOR", "ACCESS KEY", "WRITTEN", "DELETED");
        // The newest one comes last, next to the prompt.
        for (Burst burst : bursts.reversed()) {
            String key = burst.getAuthor().getAccessKeyId();
            table.row(
                    HistoryOutputFormatter.time(burst.getStarted()),
                    HistoryOutputFormatter.earliestTime(MessageTimes.instant(burst.getEnded())),
                    HistoryOutputFormatter.name(burst.getAuthor()),
                    key.isEmpty() ? "-" : key,
                    burst.getWritten(),
                    burst.getDeleted());
        }
        return table.render()
                + (objects.prefix().isEmpty() ? "" : "these are the changes of the whole bucket\n")
                + suggestions(bursts, objects);
    }

    /** The newest changes are often good ones that followed the damage, so several authors get a command. */
    private String suggestions(List<Burst> newestFirst, ObjectSelection objects) {
        var authors = newestFirst.stream().map(Burst::getAuthor).toList();
        SequencedMap<String, String> byAuthor = new LinkedHashMap<>();
        for (Burst burst : newestFirst) {
            if (burst.hasAuthor() && byAuthor.size() < MAX_SUGGESTIONS) {
                // Whole seconds are exact enough, because a minute lies between two bursts of an author.
                String start = HistoryOutputFormatter.point(PointInTime.parse(burst.getSince()));
                String author = HistoryOutputFormatter.filter(burst.getAuthor(), authors);
                String undo = history.undoCommand(objects.undo(author, start).build());
                byAuthor.putIfAbsent(
                        author,
                        "to undo the last changes by " + HistoryOutputFormatter.name(burst.getAuthor()) + ": " + undo);
            }
        }
        return String.join("\n", byAuthor.reversed().values());
    }

    private int undo(HistoryServiceBlockingStub server, ObjectSelection objects) {
        GetHistoryRequest ofBucket =
                GetHistoryRequest.newBuilder().setBucket(location.bucket()).build();
        History state = server.getHistory(ofBucket);
        PointInTime requested = since != null
                ? since
                : new PointInTime.Time(MessageTimes.instant(state.getNow()).minus(DEFAULT_PERIOD));
        PointInTime first = isBeforeHistory(requested, state)
                ? new PointInTime.Time(MessageTimes.instant(state.getEarliest()))
                : requested;
        if (lacksChangesSince(requested, state)) {
            history.print("warning: " + loss(state));
        }
        // An undo for all authors must not take back what they do while the question waits for its answer.
        PointInTime last = until == null && by == null && !confirmed
                ? new PointInTime.Time(MessageTimes.instant(state.getNow()))
                : until;
        UndoRequest request = objects.undo(by == null ? "" : by, first.toString())
                .setUntil(last == null ? "" : last.toString())
                .setKeepNew(keepNew)
                .build();
        PlannedChange planned = change.withOptions(PlannedChange.undo(server, request));
        String subject = "the changes by " + (by == null ? "all authors" : by) + " in " + objects + " since "
                + HistoryOutputFormatter.point(first)
                + (until == null ? "" : " until " + HistoryOutputFormatter.point(until));
        DifferencePages.Summary summary = change.preview(planned);
        String advice = keepNew ? "" : adviceForDeletedUploads(server, request, summary.added());
        if (!advice.isEmpty()) {
            if (summary.objects() + summary.skipped() == 0 && !change.isDryRun()) {
                throw new CommandFailure("nothing was changed: " + advice);
            }
            history.print(advice);
        }
        if (change.isDryRun() || summary.encryptionRefused() > 0) {
            return ChangeMixin.showPreview(history, summary, Wording.WILL_REVERT, "undoing " + subject);
        }
        history.print(ChangeMixin.previewText(summary, Wording.WILL_REVERT, "undoing " + subject));
        if (summary.objects() == 0 && summary.skipped() > 0) {
            throw new CommandFailure("nothing was changed, because these objects have later changes: undo those first,"
                    + " or restore the objects to an earlier time");
        } else if (summary.objects() == 0) {
            throw new CommandFailure("there is nothing to undo in the history: `"
                    + history.command("undo", objects.bucket()) + "` lists who has changed the bucket");
        }
        if (!confirmed && !Terminal.confirm("Undo these changes?")) {
            throw new CommandFailure("nothing was changed: to undo these changes, repeat the command with --yes");
        }
        // More history may have been deleted while the question waited for its answer.
        History atStart = server.getHistory(ofBucket);
        BucketChange done = ChangeMixin.run(planned, objects.bucket());
        int status = ChangeMixin.report(
                history,
                objects,
                done,
                HistoryMessages.isOn(state),
                "undone",
                "nothing was undone" + HistoryOutputFormatter.skipped(done.getSkipped()));
        if (lacksChangesSince(requested, atStart)) {
            throw new CommandFailure("the undo may be incomplete, because " + loss(atStart));
        }
        return status;
    }

    /** An upload and its deletion cancel each other out. Returns how to get such objects back, if there are any. */
    private String adviceForDeletedUploads(HistoryServiceBlockingStub server, UndoRequest request, long broughtBack) {
        UndoRequest keeping = request.toBuilder().setKeepNew(true).build();
        long deleted = change.preview(PlannedChange.undo(server, keeping)).added() - broughtBack;
        return deleted <= 0
                ? ""
                : "this period has both the upload and the deletion of " + HumanReadableText.count(deleted, "object")
                        + "\nto undo deletions and overwrites, but not uploads: " + history.undoCommand(keeping);
    }

    private String loss(History state) {
        return "the history of " + location.bucket() + " no longer has the changes before "
                + HistoryOutputFormatter.earliestTime(MessageTimes.instant(state.getEarliest()))
                + ". If there is an older snapshot, `anvil restore` can return to it";
    }

    private static boolean isBeforeHistory(PointInTime point, History state) {
        return point instanceof PointInTime.Time(Instant time)
                && time.isBefore(MessageTimes.instant(state.getEarliest()));
    }

    /** With a retention below the default period, expired changes would otherwise fail every undo without --since. */
    private boolean lacksChangesSince(PointInTime requested, History state) {
        return state.getTruncated()
                && isBeforeHistory(requested, state)
                && (since != null || HistoryMessages.isShorterThanRetention(state));
    }
}
