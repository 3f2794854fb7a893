package dev.anvil.cli.history;

import dev.anvil.api.v1.Author;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the bursts of a bucket, or takes back the last removals or all that one author did. */
@Command(
        name = "undo",
        description =
                "Take back the last mistake, or all that one user, access key or role did, and keep the work of others.",
        footer = {
            "",
            "Without options, it lists who has changed the bucket. Otherwise it shows what it will do, and"
                    + " asks. Objects that others have changed afterwards stay as they are. All other objects change"
                    + " at the same moment, and the undo can itself be undone. If the history no longer covers the whole"
                    + " period, it undoes the changes that are left, and then exits with 1.",
            "",
            "Examples:",
            "  anvil undo photos",
            "  anvil undo photos --last",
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
            names = "--last",
            description = "Bring back what was last deleted or overwritten, by anybody or by the author in --by."
                    + " Uploads stay.")
    private boolean last;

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

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = PointInTimeConverter.class,
            description = "Only the restore, undo or merge at exactly this time, which its output has named.")
    private @Nullable PointInTime at;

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
        if ((last || at != null) && (since != null || until != null || (last && at != null))) {
            throw new CommandFailure("choose the changes with only one of --last, --at, and --since or --until");
        }
        if (last || at != null || by != null || since != null) {
            return history.withBucket(objects.bucket(), server -> undo(server.history(), objects));
        }
        if (confirmed || keepNew || until != null) {
            throw new CommandFailure("nothing was changed: choose what to undo with --last, --by or --since");
        }
        ListBurstsResponse bursts = history.withBucket(objects.bucket(), server -> bursts(server.history()));
        return history.show(bursts, () -> list(bursts, objects));
    }

    private ListBurstsResponse bursts(HistoryServiceBlockingStub server) {
        return server.listBursts(
                ListBurstsRequest.newBuilder().setBucket(location.bucket()).build());
    }

    private String list(ListBurstsResponse listed, ObjectSelection objects) {
        List<Burst> bursts = listed.getBurstsList();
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
                + suggestions(listed, objects);
    }

    /** The newest changes are often good ones that followed the damage, so several authors get a command. */
    private String suggestions(ListBurstsResponse listed, ObjectSelection objects) {
        List<Author> authors =
                listed.getBurstsList().stream().map(Burst::getAuthor).toList();
        List<String> lines = new ArrayList<>();
        Set<Author> seen = new HashSet<>();
        for (Burst burst : removals(listed, null)) {
            if (lines.size() < MAX_SUGGESTIONS && seen.add(burst.getAuthor())) {
                String author = HistoryOutputFormatter.filter(burst.getAuthor(), authors, listed.getAccountId());
                List<String> options = lines.isEmpty() ? List.of("--last") : List.of("--last", "--by", author);
                lines.add("to bring back what " + HistoryOutputFormatter.name(burst.getAuthor())
                        + " last deleted or overwrote: " + history.undoCommand(objects, options));
            }
        }
        Burst newest = listed.getBursts(0);
        if (newest.hasAuthor() && newest.getRemovalsSince().isEmpty()) {
            // Whole seconds are exact enough, because a minute lies between two bursts of an author.
            String start = HistoryOutputFormatter.point(PointInTime.parse(newest.getSince()));
            String author = HistoryOutputFormatter.filter(newest.getAuthor(), authors, listed.getAccountId());
            lines.add("to undo the last uploads by " + HistoryOutputFormatter.name(newest.getAuthor()) + ": "
                    + history.undoCommand(objects, List.of("--by", author, "--since", start)));
        }
        return String.join("\n", lines.reversed());
    }

    /** Returns the bursts with deletions or overwrites, beginning with the one in which these began last. */
    private static List<Burst> removals(ListBurstsResponse listed, @Nullable String by) {
        return listed.getBurstsList().stream()
                .filter(burst -> burst.hasAuthor() && !burst.getRemovalsSince().isEmpty())
                // Lifecycle rules delete objects all the time, and would hide the mistake of a person.
                .filter(burst -> by == null
                        ? !burst.getAuthor().getId().equals(dev.anvil.model.Author.LIFECYCLE.id())
                        : HistoryOutputFormatter.selects(by, burst.getAuthor(), listed.getAccountId()))
                .sorted(Comparator.comparing(UndoCommand::removalsSince).reversed())
                .toList();
    }

    private static Instant removalsSince(Burst burst) {
        return ((PointInTime.Time) PointInTime.parse(burst.getRemovalsSince())).value();
    }

    /**
     * The edits that the options select.
     *
     * @param by a filter for authors, or empty for all
     * @param author the same in words
     */
    private record Edits(
            String by,
            String author,
            PointInTime since,
            @Nullable PointInTime until) {}

    private Edits selectedEdits(HistoryServiceBlockingStub server, Instant now) {
        if (last) {
            Burst burst = removals(bursts(server), by).stream()
                    .findFirst()
                    .orElseThrow(() -> new CommandFailure("the history has no recent deletion or overwrite"
                            + (by == null ? "" : " by " + by) + ": `" + history.command("undo", location.bucket())
                            + "` lists who has changed the bucket"));
            return new Edits(
                    burst.getAuthor().getId(),
                    HistoryOutputFormatter.name(burst.getAuthor()),
                    PointInTime.parse(burst.getRemovalsSince()),
                    PointInTime.parse(burst.getUntil()));
        }
        String filter = by == null ? "" : by;
        String author = by == null ? "all authors" : by;
        return switch (at) {
            case null ->
                new Edits(
                        filter, author, since != null ? since : new PointInTime.Time(now.minus(DEFAULT_PERIOD)), until);
            case PointInTime.Time(Instant time) -> new Edits(filter, author, PointInTime.Time.justBefore(time), at);
            case PointInTime.SnapshotName(String name) ->
                throw new CommandFailure("--at needs a time: for the changes since a snapshot, write --since " + name);
        };
    }

    private String describe(Edits edits, PointInTime first, ObjectSelection objects) {
        if (at != null) {
            return "the change in " + objects + " at " + HistoryOutputFormatter.point(at);
        }
        return (last ? "the deletions and overwrites by " : "the changes by ") + edits.author() + " in " + objects
                + " since " + HistoryOutputFormatter.point(first)
                + (until == null ? "" : " until " + HistoryOutputFormatter.point(until));
    }

    private int undo(HistoryServiceBlockingStub server, ObjectSelection objects) {
        GetHistoryRequest ofBucket =
                GetHistoryRequest.newBuilder().setBucket(location.bucket()).build();
        History state = server.getHistory(ofBucket);
        Edits edits = selectedEdits(server, MessageTimes.instant(state.getNow()));
        PointInTime requested = edits.since();
        PointInTime first = isBeforeHistory(requested, state)
                ? new PointInTime.Time(MessageTimes.instant(state.getEarliest()))
                : requested;
        if (lacksChangesSince(requested, state)) {
            history.print("warning: " + loss(state));
        }
        // An undo for all authors must not take back what they do while the question waits for its answer.
        PointInTime end = edits.until() == null && by == null && !confirmed
                ? new PointInTime.Time(MessageTimes.instant(state.getNow()))
                : edits.until();
        UndoRequest request = objects.undo(edits.by(), first.toString())
                .setUntil(end == null ? "" : end.toString())
                .setKeepNew(keepNew || last)
                .build();
        PlannedChange planned = change.withOptions(PlannedChange.undo(server, request));
        String subject = describe(edits, first, objects);
        DifferencePages.Summary summary = change.preview(planned);
        String advice = request.getKeepNew() ? "" : adviceForDeletedUploads(server, request, summary.added());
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
                && (since != null || at != null || last || HistoryMessages.isShorterThanRetention(state));
    }
}
