package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.ObjectEntry;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "head", description = "Show the metadata of an object.", mixinStandardHelpOptions = true)
final class HeadObjectCommand implements Callable<Integer> {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Parameters(
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The object to show.")
    private ObjectReference object = new ObjectReference("", "");

    @Mixin
    private final VersionOption version = new VersionOption();

    @Override
    public Integer call() {
        ObjectEntry entry;
        try (GatewayConnection server = connection.open()) {
            entry = new ObjectFinder(server.objects())
                    .find(TransferLocation.Remote.of(object), version.id())
                    .entry();
        }
        output.show(entry, () -> {
            Table table = new Table("key", entry.key())
                    .row("size", entry.size())
                    .row("type", entry.contentType())
                    .row("etag", entry.etag())
                    .row("version", entry.versionId())
                    .row("modified", entry.lastModified());
            entry.metadata().forEach((name, value) -> table.row("meta " + name, value));
            return table.render();
        });
        return 0;
    }
}
