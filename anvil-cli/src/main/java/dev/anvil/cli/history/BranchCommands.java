package dev.anvil.cli.history;

import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.argument.PointInTimeConverter;
import dev.anvil.cli.argument.SizeLimitConverter;
import dev.anvil.cli.connection.S3EndpointAndCredentials;
import dev.anvil.cli.output.Table;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.client.history.Branch;
import dev.anvil.client.history.BranchOptions;
import dev.anvil.client.history.CreatedBranch;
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
        aliases = "branches",
        description = "Create writable copies of a bucket without copying bytes, and list and delete them.",
        mixinStandardHelpOptions = true)
public final class BranchCommands {
    @Command(
            name = "create",
            description =
                    "Create a bucket that begins with the objects of another one. Writes stay in the branch until it is merged.",
            mixinStandardHelpOptions = true,
            footer = {
                "",
                "Examples:",
                "  anvil branch create photos photos-test",
                "  eval \"$(anvil branch create data job-17 --credentials --expires 2h)\""
            })
    int create(
            @Mixin HistoryCommandMixin history,
            @Parameters(
                            index = "0",
                            paramLabel = "BUCKET",
                            converter = BucketNameConverter.class,
                            description = "The name of the bucket.")
                    String bucket,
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
            throw new ClientFailure("--credentials needs --expires, for example --expires 2h");
        }
        BranchOptions options = new BranchOptions(at == null ? "" : at.toString(), expires, sizeLimit, credentials);
        CreatedBranch created = history.send(server -> server.createBranch(bucket, name, options));
        return history.show(created, () -> text(created, history));
    }

    private static String text(CreatedBranch created, HistoryCommandMixin history) {
        Branch branch = created.branch();
        String summary = "branch " + branch.name() + " of " + branch.baseBucket() + " created"
                + (branch.expires() == null
                        ? ""
                        : "; it is deleted at " + HistoryOutputFormatter.time(branch.expires()));
        String review = "to review its changes: " + history.command("merge", branch.name(), "--dry-run");
        CreatedBranch.Credentials keys = created.credentials();
        if (keys == null) {
            return summary + "\n" + review;
        }
        S3EndpointAndCredentials s3 = history.s3();
        return String.join(
                "\n",
                "# " + summary,
                "# " + review,
                "# the credentials are valid until " + HistoryOutputFormatter.time(keys.expires())
                        + ", and are not shown again",
                export("AWS_ENDPOINT_URL", s3.endpoint().toString()),
                export("AWS_ACCESS_KEY_ID", keys.accessKeyId()),
                export("AWS_SECRET_ACCESS_KEY", keys.secretAccessKey()),
                keys.sessionToken().isEmpty()
                        ? "unset AWS_SESSION_TOKEN"
                        : export("AWS_SESSION_TOKEN", keys.sessionToken()));
    }

    private static String export(String variable, String value) {
        return "export " + variable + "=" + ShellArgumentQuoter.of(value);
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "List the branches of a bucket.",
            mixinStandardHelpOptions = true)
    int list(
            @Mixin HistoryCommandMixin history,
            @Parameters(
                            index = "0",
                            paramLabel = "BUCKET",
                            converter = BucketNameConverter.class,
                            description = "The name of the bucket.")
                    String bucket) {
        List<Branch> branches = history.send(server -> server.branches(bucket));
        return history.show(branches, () -> {
            Table table = new Table("NAME", "BEGAN WITH THE STATE OF", "LAST MERGED", "EXPIRES");
            branches.forEach(branch -> table.row(
                    branch.name(),
                    HistoryOutputFormatter.time(branch.baseTime()),
                    HistoryOutputFormatter.time(branch.lastMerged()),
                    HistoryOutputFormatter.time(branch.expires())));
            return branches.isEmpty()
                    ? "no branches; create one with `anvil branch create " + bucket + " NAME`"
                    : table.render();
        });
    }

    @Command(
            name = "delete",
            aliases = "rm",
            description = "Delete a branch. Changes that were not merged are deleted for good.",
            mixinStandardHelpOptions = true)
    int delete(
            @Mixin HistoryCommandMixin history,
            @Parameters(
                            paramLabel = "BRANCH",
                            converter = BucketNameConverter.class,
                            description = "The name of the branch.")
                    String name) {
        try (GatewayConnection server = history.open()) {
            server.history().deleteBranch(name);
        }
        return history.show(Map.of("deleted", name), () -> "branch " + name + " deleted");
    }
}
