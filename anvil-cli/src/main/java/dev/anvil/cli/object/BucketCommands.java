package dev.anvil.cli.object;

import dev.anvil.api.v1.Bucket;
import dev.anvil.api.v1.SetPublicAccessRequest;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.history.UndeleteBucketCommand;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.cli.output.TextStyle;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.client.MessageTimes;
import dev.anvil.model.HumanReadableText;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for buckets. */
@Command(
        name = "bucket",
        aliases = "buckets",
        description = "List buckets, watch one, make one public, or bring a deleted one back.",
        footer = {"", "`anvil mb` makes a bucket, and `anvil rb` removes one."},
        subcommands = {UndeleteBucketCommand.class, WatchCommand.class})
public final class BucketCommands {
    @Command(name = "ls", aliases = "list", description = "List the buckets of your tenant.")
    public static int list(
            @Mixin ConnectionOptions connection,
            @Mixin CommandOutputMixin output,
            @Parameters(
                            paramLabel = "PREFIX",
                            arity = "0..1",
                            defaultValue = "",
                            description = "List only names with this prefix.")
                    String prefix) {
        List<Bucket> buckets;
        try (GatewayConnection server = connection.open()) {
            buckets = Listings.ownBuckets(server.buckets(), prefix).toList();
        }
        output.show(buckets, () -> {
            Table table = new Table("NAME", "REGION", "CREATED");
            buckets.forEach(bucket -> table.row(
                    TextStyle.FOLDER.cell(bucket.getName()),
                    bucket.getRegion(),
                    HumanReadableText.localTime(MessageTimes.instant(bucket.getCreated()))));
            return buckets.isEmpty() ? "no buckets; create one with `anvil mb NAME`" : table.render();
        });
        return 0;
    }

    @Command(
            name = "set-public",
            description = "Allow everyone to list a bucket and read its objects, by its bucket policy.")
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
            var _ = server.buckets()
                    .setPublicAccess(SetPublicAccessRequest.newBuilder()
                            .setBucketName(bucket)
                            .setPublic(!off)
                            .build());
        }
        output.show(
                Map.of("bucket", bucket, "public", !off),
                () -> "anonymous read access " + (off ? "removed from" : "allowed for") + " bucket " + bucket);
        return 0;
    }
}
