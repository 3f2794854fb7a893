package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.Output;
import dev.anvil.client.GatewayConnection;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "cp",
        aliases = "copy",
        description = "Copy an object on the server. For files use put and get.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  anvil object cp photos/cat.jpg archive/2026/cat.jpg"})
final class CopyObject implements Callable<Integer> {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final Output output = new Output();

    @Parameters(
            index = "0",
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The object to copy.")
    private ObjectReference source = new ObjectReference("", "");

    @Parameters(
            index = "1",
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The target. If it ends with a slash, the name of the object is appended.")
    private ObjectReference target = new ObjectReference("", "");

    private record Copied(String bucket, String key, String etag) {}

    @Override
    public Integer call() {
        String name = source.key().substring(source.key().lastIndexOf('/') + 1);
        String key = target.key().endsWith("/") ? target.key() + name : target.key();
        Copied copied;
        try (GatewayConnection server = connection.open()) {
            copied = new Copied(
                    target.bucket(), key, server.objects().copy(source.bucket(), source.key(), target.bucket(), key));
        }
        output.show(copied, () -> source + " copied to " + copied.bucket() + "/" + copied.key() + " too");
        return 0;
    }
}
