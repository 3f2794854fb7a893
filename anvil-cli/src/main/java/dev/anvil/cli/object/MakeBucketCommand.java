package dev.anvil.cli.object;

import dev.anvil.api.v1.CreateBucketRequest;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.client.GatewayConnection;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "mb", description = "Make a bucket.")
public final class MakeBucketCommand implements Runnable {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Parameters(
            paramLabel = "BUCKET",
            description = "Its name, which is unique across all tenants: 3 to 63 characters of a-z, 0-9, '.' and '-'.",
            converter = BucketNameConverter.class)
    private String bucket = "";

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description = "The region that stores the objects (default: the region of the gateway).")
    private String region = "";

    @Override
    public void run() {
        try (GatewayConnection server = connection.open()) {
            var _ = server.buckets()
                    .createBucket(CreateBucketRequest.newBuilder()
                            .setBucketName(bucket)
                            .setRegion(region)
                            .build());
        }
        output.show(Map.of("bucket", bucket), () -> "bucket " + bucket + " created");
    }
}
