package dev.anvil.cli.object;

import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.MessageTimes;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "head", description = "Show the metadata of an object.")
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
        ObjectInfo entry;
        try (GatewayConnection server = connection.open()) {
            entry = new ObjectFinder(server.objects())
                    .find(TransferLocation.Remote.of(object), version.id())
                    .entry();
        }
        output.show(entry, () -> {
            Table table = new Table("key", entry.getKey())
                    .row("size", entry.getContentLength())
                    .row("type", entry.getContentType())
                    .row("etag", entry.getEtag())
                    .row("version", entry.getVersionId())
                    .row("modified", MessageTimes.instant(entry.getLastModified()));
            entry.getUserMetadataMap().forEach((name, value) -> table.row("meta " + name, value));
            return table.render();
        });
        return 0;
    }
}
