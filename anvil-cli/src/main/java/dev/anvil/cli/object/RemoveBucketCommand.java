package dev.anvil.cli.object;

import dev.anvil.api.v1.DeleteBucketRequest;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.client.GatewayConnection;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "rb", description = "Remove a bucket. It must be empty: `anvil rm -r BUCKET` deletes its objects.")
public final class RemoveBucketCommand implements Runnable {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Parameters(paramLabel = "BUCKET", description = "The bucket to delete.", converter = BucketNameConverter.class)
    private String bucket = "";

    @Override
    public void run() {
        try (GatewayConnection server = connection.open()) {
            var _ = server.buckets()
                    .deleteBucket(DeleteBucketRequest.newBuilder()
                            .setBucketName(bucket)
                            .build());
        }
        output.show(Map.of("removed", bucket), () -> "bucket " + bucket + " deleted");
    }
}
