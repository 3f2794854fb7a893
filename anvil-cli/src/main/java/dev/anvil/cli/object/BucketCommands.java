package dev.anvil.cli.object;

import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.history.BranchCommands;
import dev.anvil.cli.history.BucketDiffCommand;
import dev.anvil.cli.history.BucketHistoryCommand;
import dev.anvil.cli.history.MergeCommand;
import dev.anvil.cli.history.RestoreCommand;
import dev.anvil.cli.history.SnapshotCommands;
import dev.anvil.cli.history.UndeleteBucketCommand;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.HumanReadableText;
import dev.anvil.cli.output.Table;
import dev.anvil.cli.output.TextStyle;
import dev.anvil.client.BucketEntry;
import dev.anvil.client.GatewayConnection;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for buckets. */
@Command(
        name = "bucket",
        aliases = "buckets",
        description = "Create, list, delete and restore buckets; snapshots, branches and public access.",
        mixinStandardHelpOptions = true,
        subcommands = {
            RestoreCommand.class,
            UndeleteBucketCommand.class,
            BucketHistoryCommand.class,
            SnapshotCommands.class,
            BranchCommands.class,
            BucketDiffCommand.class,
            MergeCommand.class
        },
        modelTransformer = BucketCommands.BasicCommandsFirst.class)
public final class BucketCommands {
    /** By default, the help lists the commands that are classes before those that are methods. */
    static final class BasicCommandsFirst implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec bucket) {
            for (String name : List.of("restore", "undelete", "history", "snapshot", "branch", "diff", "merge")) {
                bucket.addSubcommand(name, bucket.removeSubcommand(name));
            }
            return bucket;
        }
    }

    @Command(
            name = "create",
            aliases = "mb",
            description =
                    "Create a bucket. Its name is unique across all tenants: 3 to 63 characters of a-z, 0-9, '.' and '-'.",
            mixinStandardHelpOptions = true)
    int create(
            @Mixin ConnectionOptions connection,
            @Mixin CommandOutputMixin output,
            @Parameters(
                            paramLabel = "BUCKET",
                            description = "The name of the new bucket.",
                            converter = BucketNameConverter.class)
                    String bucket,
            @Option(
                            names = "--region",
                            paramLabel = "REGION",
                            defaultValue = "",
                            description = "The region that stores the objects (default: the region of the gateway).")
                    String region) {
        try (GatewayConnection server = connection.open()) {
            server.buckets().create(bucket, region);
        }
        output.show(Map.of("bucket", bucket), () -> "bucket " + bucket + " created");
        return 0;
    }

    @Command(
            name = "ls",
            aliases = "list",
            description = "List the buckets of your tenant.",
            mixinStandardHelpOptions = true)
    public static int list(
            @Mixin ConnectionOptions connection,
            @Mixin CommandOutputMixin output,
            @Parameters(
                            paramLabel = "PREFIX",
                            arity = "0..1",
                            defaultValue = "",
                            description = "List only names with this prefix.")
                    String prefix) {
        List<BucketEntry> buckets;
        try (GatewayConnection server = connection.open()) {
            buckets = server.buckets().list(prefix);
        }
        output.show(buckets, () -> {
            Table table = new Table("NAME", "REGION", "CREATED");
            buckets.forEach(bucket -> table.row(
                    TextStyle.FOLDER.cell(bucket.name()),
                    bucket.region(),
                    HumanReadableText.localTime(bucket.created())));
            return buckets.isEmpty() ? "no buckets; create one with `anvil bucket create NAME`" : table.render();
        });
        return 0;
    }

    @Command(
            name = "rm",
            aliases = "delete",
            description = "Delete a bucket. It must be empty: `anvil rm -r BUCKET` deletes its objects.",
            mixinStandardHelpOptions = true)
    int remove(
            @Mixin ConnectionOptions connection,
            @Mixin CommandOutputMixin output,
            @Parameters(
                            paramLabel = "BUCKET",
                            description = "The bucket to delete.",
                            converter = BucketNameConverter.class)
                    String bucket) {
        try (GatewayConnection server = connection.open()) {
            server.buckets().delete(bucket);
        }
        output.show(Map.of("removed", bucket), () -> "bucket " + bucket + " deleted");
        return 0;
    }

    @Command(
            name = "set-public",
            description = "Allow everyone to list a bucket and read its objects, by its bucket policy.",
            mixinStandardHelpOptions = true)
    int setPublic(
            @Mixin ConnectionOptions connection,
            @Mixin CommandOutputMixin output,
            @Parameters(
                            paramLabel = "BUCKET",
                            description = "The name of the bucket.",
                            converter = BucketNameConverter.class)
                    String bucket,
            @Option(names = "--off", description = "Remove all statements for everyone from the bucket policy.")
                    boolean off) {
        try (GatewayConnection server = connection.open()) {
            server.buckets().setPublic(bucket, !off);
        }
        output.show(
                Map.of("bucket", bucket, "public", !off),
                () -> "anonymous read access " + (off ? "removed from" : "allowed for") + " bucket " + bucket);
        return 0;
    }
}
