package dev.anvil.cli.history;

import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.PurgeObjectRequest;
import dev.anvil.api.v1.PurgeObjectResponse;
import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.client.MessageTimes;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes an object so that it cannot be restored. */
@Command(
        name = "purge",
        description =
                "Delete an object for good: all versions, its history, and its content in snapshots and branches.",
        footer = {
            "",
            "This cannot be undone. It is refused while object lock or a locked snapshot protects the object.",
            "If branches still have another object with this key, they are listed, and the exit code is 1."
        })
public final class PurgeObjectCommand implements Callable<Integer> {
    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Mixin
    private final ConsentMixin consent = new ConsentMixin();

    @Parameters(
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The object, which may be deleted already.")
    private ObjectReference object = new ObjectReference("", "");

    private record Purged(
            String bucket,
            String key,
            long versions,
            List<String> remainingBranches,
            @Nullable Instant wipedBy,
            List<String> backups,
            @Nullable Instant backupsUntil) {}

    @Override
    public Integer call() {
        if (!history.permits(consent, this::loss)) {
            return 0;
        }
        PurgeObjectResponse result = history.send(server -> purge(server, false));
        List<String> remaining = result.getRemainingBranchesList();
        if (result.getVersions() == 0 && remaining.isEmpty() && result.getBackupsCount() == 0) {
            throw new CommandFailure(
                    "nothing was purged: neither bucket " + object.bucket() + " nor its history has the key '"
                            + object.key() + "'. Check its spelling; a prefix is not sufficient");
        }
        Instant wipedBy = result.hasWipedBy() ? MessageTimes.instant(result.getWipedBy()) : null;
        Instant backupsUntil = result.hasBackupsUntil() ? MessageTimes.instant(result.getBackupsUntil()) : null;
        int status = history.show(
                new Purged(
                        object.bucket(),
                        object.key(),
                        result.getVersions(),
                        remaining,
                        wipedBy,
                        result.getBackupsList(),
                        backupsUntil),
                () -> result.getVersions() == 0
                        ? "nothing was purged: neither bucket " + object.bucket() + " nor its history has this key"
                                + describeBackups(result.getBackupsList(), backupsUntil)
                        : "purged " + object + ": " + HumanReadableText.count(result.getVersions(), "version")
                                + " deleted for good\n" + describeWipe(wipedBy)
                                + describeBackups(result.getBackupsList(), backupsUntil));
        if (!remaining.isEmpty()) {
            throw new CommandFailure("branches still have another object with this key, which may be an edited copy."
                    + " To purge it as well:"
                    + remaining.stream()
                            .map(branch -> "\n  " + history.command("object", "purge", branch + "/" + object.key()))
                            .collect(Collectors.joining()));
        }
        return status;
    }

    private PurgeObjectResponse purge(HistoryServiceBlockingStub server, boolean dryRun) {
        return server.purgeObject(PurgeObjectRequest.newBuilder()
                .setBucket(object.bucket())
                .setKey(object.key())
                .setDryRun(dryRun)
                .build());
    }

    private String loss(HistoryServiceBlockingStub server) {
        return "This deletes " + HumanReadableText.count(purge(server, true).getVersions(), "version") + " of " + object
                + " for good, also from snapshots and branches. Existing backups are not changed.";
    }

    private static String describeBackups(List<String> backups, @Nullable Instant until) {
        if (backups.isEmpty()) {
            return "";
        }
        return "\nThese backups still contain it:\n  " + String.join("\n  ", backups) + "\n"
                + (until == null
                        ? "No schedule deletes them."
                        : "The schedule removes it from them by " + HumanReadableText.localTime(until) + ".")
                + " An operator can delete them now with `anvil backup delete`.";
    }

    private String describeWipe(@Nullable Instant wipedBy) {
        if (wipedBy == null) {
            return "Its bytes stay on the drives while the deletion of shards is halted. An administrator finds the reason with: "
                    + history.command("admin", "sweep", "status");
        }
        return "Its bytes leave the drives by " + HumanReadableText.localTime(wipedBy)
                + ", unless a copy under another key shares them.\n"
                + "A drive that is away follows after its return. Shards that a repair or an interrupted write has left\n"
                + "follow with the sweep, by default within four days.";
    }
}
