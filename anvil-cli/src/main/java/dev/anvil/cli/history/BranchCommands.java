package dev.anvil.cli.history;

import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BranchCredentials;
import dev.anvil.api.v1.CreateBranchRequest;
import dev.anvil.api.v1.CreateBranchResponse;
import dev.anvil.api.v1.DeleteBranchRequest;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListBranchesRequest;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.argument.PointInTimeConverter;
import dev.anvil.cli.argument.SizeLimitConverter;
import dev.anvil.cli.connection.S3Profile;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for branches. */
@Command(
        name = "branch",
        subcommands = MergeCommand.class,
        description = "Create writable copies of a bucket without copying bytes, and merge their changes back.")
public final class BranchCommands {
    @Command(
            name = "create",
            description =
                    "Create a bucket that begins with the objects of another one. Writes stay in the branch until it is merged.",
            footer = {
                "",
                "Examples:",
                "  anvil branch create photos photos-test",
                "  eval \"$(anvil branch create data job-17 --credentials --expires 2h)\""
            })
    int create(
            @Mixin HistoryCommandMixin history,
            @Mixin BucketParameter bucket,
            @Parameters(
                            index = "1",
                            paramLabel = "BRANCH",
                            converter = BucketNameConverter.class,
                            description = "The name of the new bucket.")
                    String name,
            @Option(
                            names = "--at",
                            paramLabel = "WHEN",
                            converter = PointInTimeConverter.class,
                            description =
                                    "Begin with an earlier state, for example " + PointInTimeConverter.FORMS + ".")
                    @Nullable
                    PointInTime at,
            @Option(
                            names = "--expires",
                            paramLabel = "DURATION",
                            converter = DurationConverter.class,
                            description =
                                    "Delete the branch with its changes after this time, for example 2h (default: never).")
                    @Nullable
                    Duration expires,
            @Option(
                            names = "--size-limit",
                            paramLabel = "SIZE",
                            defaultValue = "none",
                            converter = SizeLimitConverter.class,
                            description =
                                    "The quota for the objects that are written to the branch, for example 10GiB.")
                    OptionalLong sizeLimit,
            @Option(
                            names = "--credentials",
                            description =
                                    "Print credentials that can only read and write this branch, as commands for a shell. Needs --expires.")
                    boolean credentials) {
        if (credentials && expires == null) {
            throw new CommandFailure("--credentials needs --expires, for example --expires 2h");
        }
        var request = CreateBranchRequest.newBuilder()
                .setBucket(bucket.name())
                .setBranch(name)
                .setAt(at == null ? "" : at.toString())
                .setCredentials(credentials);
        if (expires != null) {
            request.setExpiresAfter(MessageTimes.message(expires));
        }
        sizeLimit.ifPresent(request::setQuotaBytes);
        CreateBranchResponse created = history.send(server -> server.createBranch(request.build()));
        return history.show(created, () -> text(created, history));
    }

    private static String text(CreateBranchResponse created, HistoryCommandMixin history) {
        Branch branch = created.getBranch();
        String summary = "branch " + branch.getName() + " of " + branch.getBaseBucket() + " created"
                + (!branch.hasExpires()
                        ? ""
                        : "; it is deleted at " + HistoryOutputFormatter.time(branch.getExpires()));
        String review = "to review its changes: " + history.command("branch", "merge", branch.getName(), "--dry-run");
        BranchCredentials keys = created.getCredentials();
        if (!created.hasCredentials()) {
            return summary + "\n" + review;
        }
        S3Profile s3 = history.s3();
        return String.join(
                "\n",
                "# " + summary,
                "# " + review,
                "# the credentials are valid until " + HistoryOutputFormatter.time(keys.getExpires())
                        + ", and are not shown again",
                export("AWS_ENDPOINT_URL", s3.endpoint().toString()),
                export("AWS_ACCESS_KEY_ID", keys.getAccessKeyId()),
                export("AWS_SECRET_ACCESS_KEY", keys.getSecretAccessKey()),
                keys.getSessionToken().isEmpty()
                        ? "unset AWS_SESSION_TOKEN"
                        : export("AWS_SESSION_TOKEN", keys.getSessionToken()));
    }

    private static String export(String variable, String value) {
        return "export " + variable + "=" + ShellArgumentQuoter.of(value);
    }

    @Command(name = "list", description = "List the branches of a bucket.")
    int list(@Mixin HistoryCommandMixin history, @Mixin BucketParameter bucket) {
        List<Branch> branches = history.send(server -> server.listBranches(ListBranchesRequest.newBuilder()
                        .setBucket(bucket.name())
                        .build())
                .getBranchesList());
        return history.show(branches, () -> {
            Table table = new Table("NAME", "BEGAN WITH THE STATE OF", "LAST MERGED", "EXPIRES");
            branches.forEach(branch -> table.row(
                    branch.getName(),
                    HistoryOutputFormatter.time(branch.getBaseTime()),
                    HistoryOutputFormatter.time(branch.getLastMerged()),
                    HistoryOutputFormatter.time(branch.getExpires())));
            return branches.isEmpty()
                    ? "no branches; create one with `anvil branch create " + bucket.name() + " NAME`"
                    : table.render();
        });
    }

    @Command(name = "delete", description = "Delete a branch. Changes that were not merged are deleted for good.")
    int delete(
            @Mixin HistoryCommandMixin history,
            @Parameters(
                            paramLabel = "BRANCH",
                            converter = BucketNameConverter.class,
                            description = "The name of the branch.")
                    String name,
            @Mixin ConsentMixin consent) {
        if (!history.permits(consent, server -> loss(server, name, history))) {
            return 0;
        }
        try (GatewayConnection server = history.open()) {
            var _ = server.history()
                    .deleteBranch(
                            DeleteBranchRequest.newBuilder().setBucket(name).build());
        }
        return history.show(Map.of("deleted", name), () -> "branch " + name + " deleted");
    }

    private static String loss(HistoryServiceBlockingStub server, String name, HistoryCommandMixin history) {
        long objects = PlannedChange.merge(server, find(server, name), true)
                .dryRun()
                .summarize(0, _ -> true)
                .objects();
        return objects == 0
                ? ""
                : "This discards the unmerged changes of " + HumanReadableText.count(objects, "object")
                        + " for good.\nTo list them: " + history.command("branch", "merge", name, "--dry-run");
    }

    static Branch find(HistoryServiceBlockingStub server, String name) {
        History state =
                server.getHistory(GetHistoryRequest.newBuilder().setBucket(name).build());
        if (!state.hasBranch()) {
            throw new CommandFailure(
                    "bucket " + name + " is not a branch: `anvil branch list " + name + "` lists its branches");
        }
        return state.getBranch();
    }
}
