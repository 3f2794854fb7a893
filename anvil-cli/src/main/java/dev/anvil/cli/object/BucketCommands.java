package dev.anvil.cli.object;

import dev.anvil.api.v1.SetPublicAccessRequest;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.history.UndeleteBucketCommand;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.client.GatewayConnection;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for buckets. */
@Command(
        name = "bucket",
        description = "Watch a bucket, make it public, or bring a deleted one back.",
        footer = {"", "`anvil ls` lists the buckets, `anvil mb` makes one, and `anvil rb` removes one."},
        subcommands = {UndeleteBucketCommand.class, WatchCommand.class})
public final class BucketCommands {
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
