package dev.anvil.cli.history;

import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.output.HumanReadableText;
import dev.anvil.client.ClientFailure;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes an object so that it cannot be restored. */
@Command(
        name = "purge",
        description =
                "Delete an object for good: all versions, its history, and its content in snapshots and branches.",
        mixinStandardHelpOptions = true,
        footer = {"", "This cannot be undone. It is refused while object lock or a locked snapshot protects the object."
        })
public final class PurgeObjectCommand implements Callable<Integer> {
    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Parameters(
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The object, which may be deleted already.")
    private ObjectReference object = new ObjectReference("", "");

    private record Purged(String bucket, String key, long versions) {}

    @Override
    public Integer call() {
        long versions = history.send(server -> server.purge(object.bucket(), object.key()));
        if (versions == 0) {
            throw new ClientFailure(
                    "nothing was purged: neither bucket " + object.bucket() + " nor its history has the key '"
                            + object.key() + "'. Check its spelling; a prefix is not sufficient");
        }
        return history.show(
                new Purged(object.bucket(), object.key(), versions),
                () -> "purged " + object + ": " + HumanReadableText.count(versions, "version") + " deleted for good");
    }
}
