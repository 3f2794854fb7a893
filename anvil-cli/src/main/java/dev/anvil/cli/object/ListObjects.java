package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.cli.output.Output;
import dev.anvil.cli.output.Table;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.ObjectEntry;
import dev.anvil.client.ObjectEntryPage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "ls",
        aliases = "list",
        description = "List objects, one folder at a time.",
        mixinStandardHelpOptions = true)
final class ListObjects implements Callable<Integer> {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final Output output = new Output();

    @Parameters(
            paramLabel = "BUCKET[/PREFIX]",
            converter = ObjectReference.WithPrefix.class,
            description = "The bucket or prefix to list.")
    private ObjectReference location = new ObjectReference("", "");

    @Option(
            names = {"-r", "--recursive"},
            description = "Include the objects in folders.")
    private boolean recursive;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "10000",
            description = "The maximum number of entries (default: ${DEFAULT-VALUE}).")
    private int limit;

    private record Listing(List<String> folders, List<ObjectEntry> objects, boolean complete) {}

    @Override
    public Integer call() {
        Listing listing;
        try (GatewayConnection server = connection.open()) {
            listing = list(server);
        }
        output.show(listing, () -> text(listing));
        return 0;
    }

    private Listing list(GatewayConnection server) {
        List<String> folders = new ArrayList<>();
        List<ObjectEntry> objects = new ArrayList<>();
        String token = "";
        do {
            ObjectEntryPage page =
                    server.objects().list(location.bucket(), location.key(), recursive ? "" : "/", token);
            folders.addAll(page.prefixes());
            objects.addAll(page.objects());
            token = page.nextToken();
        } while (!token.isEmpty() && folders.size() + objects.size() < limit);
        return new Listing(folders, objects, token.isEmpty());
    }

    private static String text(Listing listing) {
        if (listing.folders().isEmpty() && listing.objects().isEmpty()) {
            return "no objects";
        }
        Table table = new Table("SIZE", "LAST MODIFIED", "KEY");
        listing.folders().forEach(folder -> table.row("-", "-", folder));
        listing.objects()
                .forEach(object ->
                        table.row(new HumanReadableBytes(object.size()), object.lastModified(), object.key()));
        return table.render() + (listing.complete() ? "" : "more objects exist: increase --limit");
    }
}
