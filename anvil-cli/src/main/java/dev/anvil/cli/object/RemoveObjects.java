package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.Output;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.ObjectEntry;
import dev.anvil.client.ObjectEntryPage;
import dev.anvil.client.ObjectServiceClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rm",
        aliases = "delete",
        description =
                "Delete objects. `anvil object undelete` brings them back while the history of the bucket has them.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  anvil object rm photos/cat.jpg", "  anvil object rm --recursive photos/2026/"})
final class RemoveObjects implements Callable<Integer> {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final Output output = new Output();

    @Parameters(
            paramLabel = "BUCKET/KEY",
            arity = "1..*",
            converter = ObjectReference.WithPrefix.class,
            description = "The objects to delete; with --recursive also buckets and prefixes.")
    private List<ObjectReference> targets = List.of();

    @Option(
            names = {"-r", "--recursive"},
            description = "Delete all objects with this prefix.")
    private boolean recursive;

    @Override
    public Integer call() {
        long removed = 0;
        try (GatewayConnection server = connection.open()) {
            for (ObjectReference target : targets) {
                removed += recursive ? removeAll(server.objects(), target) : removeObject(server.objects(), target);
            }
        }
        long count = removed;
        output.show(Map.of("removed", count), () -> count + (count == 1 ? " object" : " objects") + " removed");
        return 0;
    }

    private static long removeObject(ObjectServiceClient objects, ObjectReference target) {
        if (target.key().isEmpty()) {
            throw new ClientFailure("'" + target.bucket() + "' is a bucket: use --recursive to delete all its objects");
        }
        objects.delete(target.bucket(), target.key());
        return 1;
    }

    /** Always requests the first page, because the objects of the previous one are deleted. */
    private static long removeAll(ObjectServiceClient objects, ObjectReference target) {
        long removed = 0;
        ObjectEntryPage page;
        do {
            page = objects.list(target.bucket(), target.key(), "", "");
            for (ObjectEntry entry : page.objects()) {
                objects.delete(target.bucket(), entry.key());
                removed++;
            }
        } while (!page.nextToken().isEmpty() && !page.objects().isEmpty());
        return removed;
    }
}
