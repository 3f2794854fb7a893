package dev.anvil.cli.history;

import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Applies the changes of a branch to its base bucket. */
@Command(
        name = "merge",
        description =
                "Publish the changes of a branch in the bucket from which it was created, all at the same moment.",
        footer = {"", "A conflict is a key that was changed in both. Then nothing changes, and the exit code is 1."})
final class MergeCommand implements Callable<Integer> {
    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Parameters(
            paramLabel = "BRANCH",
            converter = BucketNameConverter.class,
            description = "The branch. It continues to exist.")
    private String name = "";

    @Option(names = "--overwrite", description = "Resolve conflicts with the objects of the branch.")
    private boolean overwrite;

    @Mixin
    private final ChangeMixin change = new ChangeMixin();

    @Override
    public Integer call() {
        return history.send(this::merge);
    }

    private int merge(HistoryServiceBlockingStub server) {
        Branch branch = BranchCommands.find(server, name);
        String target = branch.getBaseBucket();
        String subject = name + " into " + target;
        PlannedChange planned = change.withOptions(PlannedChange.merge(server, branch, overwrite));
        if (change.isDryRun()) {
            DifferencePages.Summary summary = change.preview(planned);
            var _ = ChangeMixin.showPreview(history, summary, Wording.WILL_COPY, "merging " + subject);
            if (summary.conflicts() > 0 && !overwrite) {
                throw new CommandFailure("the merge would be refused because of "
                        + HumanReadableText.count(summary.conflicts(), "conflict") + ". " + advice(target));
            }
            return 0;
        }
        boolean undoable = ChangeMixin.hasHistory(server, target);
        BucketChange merged = ChangeMixin.run(planned, target);
        if (merged.getState() == BucketChange.State.CONFLICT) {
            var _ = history.show(
                    new ChangeMixin.Report(target, merged, null),
                    () -> merged.getConflictsList().stream()
                            .map(key -> "conflict: " + HumanReadableText.escaped(key))
                            .collect(Collectors.joining("\n")));
            throw new CommandFailure(
                    name + " was not merged because of conflicts; --dry-run lists all of them. " + advice(target));
        }
        return ChangeMixin.report(
                history,
                ObjectSelection.wholeBucket(target),
                merged,
                undoable,
                "merged " + subject,
                "nothing to merge: " + name + " has no new changes");
    }

    private String advice(String target) {
        return "These keys were also changed in " + target + ": use --overwrite to replace them with those of " + name;
    }
}
