package dev.anvil.cli.history;

import dev.anvil.api.v1.CreateSnapshotRequest;
import dev.anvil.api.v1.DeleteSnapshotRequest;
import dev.anvil.api.v1.DiffRequest;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListSnapshotsRequest;
import dev.anvil.api.v1.LockSnapshotRequest;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.api.v1.Snapshot;
import dev.anvil.cli.argument.Expiry;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.SnapshotSchedule;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The commands for snapshots. */
@Command(
        name = "snapshot",
        description = "Keep the state of a bucket under a name: now, regularly, or locked against deletion.")
public final class SnapshotCommands {
    private static final String LOCK_END = "a date such as 2027-01-31 (UTC), or a duration such as 30d";

    @Command(
            name = "create",
            description = "Create a snapshot. It copies nothing, and needs space only when objects change.")
    int create(
            @Mixin HistoryCommandMixin history,
            @Mixin BucketParameter bucket,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description =
                                    "Up to 32 characters of a-z, 0-9 and '-', beginning with a letter (default: a name with the time).")
                    String name,
            @Option(
                            names = "--lock-until",
                            paramLabel = "WHEN",
                            converter = Expiry.Converter.class,
                            description = "Lock the snapshot until " + LOCK_END + ". A lock cannot be shortened.")
                    @Nullable
                    Expiry lock,
            @Option(names = "--cursor", description = "Switch the change feed on, and show the cursor of the snapshot.")
                    boolean withCursor) {
        Instant lockedUntil = lock == null ? null : endOf(lock);
        var request = CreateSnapshotRequest.newBuilder()
                .setBucket(bucket.name())
                .setName(name)
                .setWithCursor(withCursor);
        if (lockedUntil != null) {
            request.setLockedUntil(MessageTimes.message(lockedUntil));
        }
        Snapshot snapshot = history.send(server -> server.createSnapshot(request.build()));
        return history.show(
                snapshot,
                () -> "snapshot " + snapshot.getName() + " of " + bucket.name() + " created"
                        + (lockedUntil == null ? "" : ", locked until " + HistoryOutputFormatter.time(lockedUntil))
                        + (snapshot.getBucketName().isEmpty()
                                ? "\nS3 clients read it with the header x-anvil-at: " + snapshot.getName()
                                : "\nS3 clients read it as the bucket " + snapshot.getBucketName())
                        + (withCursor ? "\nThe change feed continues from the cursor " + snapshot.getCursor() : ""));
    }

    private static Instant endOf(Expiry lock) {
        return lock.at().orElseThrow(() -> new CommandFailure("a lock needs an end: give " + LOCK_END));
    }

    @Command(name = "list", description = "List the snapshots of a bucket, the newest first.")
    int list(@Mixin HistoryCommandMixin history, @Mixin BucketParameter bucket) {
        List<Snapshot> snapshots = history.send(server -> server.listSnapshots(ListSnapshotsRequest.newBuilder()
                        .setBucket(bucket.name())
                        .build())
                .getSnapshotsList());
        return history.show(snapshots, () -> {
            Table table = new Table("NAME", "CREATED", "LOCKED UNTIL", "EXPIRES", "BUCKET FOR S3 CLIENTS");
            snapshots.forEach(snapshot -> table.row(
                    snapshot.getName(),
                    HistoryOutputFormatter.time(snapshot.getCreated()),
                    HistoryOutputFormatter.time(snapshot.getLockedUntil()),
                    HistoryOutputFormatter.time(snapshot.getExpires()),
                    snapshot.getBucketName().isEmpty() ? "-" : snapshot.getBucketName()));
            return snapshots.isEmpty()
                    ? "no snapshots; create one with `anvil snapshot create " + bucket.name() + "`"
                    : table.render();
        });
    }

    @Command(
            name = "delete",
            description = "Delete a snapshot. Objects that only this snapshot has kept are deleted for good.")
    int delete(
            @Mixin HistoryCommandMixin history,
            @Mixin BucketParameter bucket,
            @Parameters(index = "1", paramLabel = "NAME", description = "The name of the snapshot.") String name,
            @Mixin ConsentMixin consent) {
        if (!history.permits(consent, server -> loss(server, bucket.name(), name, history))) {
            return 0;
        }
        try (GatewayConnection server = history.open()) {
            var _ = server.history()
                    .deleteSnapshot(DeleteSnapshotRequest.newBuilder()
                            .setBucket(bucket.name())
                            .setName(name)
                            .build());
        }
        return history.show(Map.of("deleted", name), () -> "snapshot " + name + " of " + bucket.name() + " deleted");
    }

    private static String loss(
            HistoryServiceBlockingStub server, String bucket, String name, HistoryCommandMixin history) {
        for (Snapshot snapshot : server.listSnapshots(
                        ListSnapshotsRequest.newBuilder().setBucket(bucket).build())
                .getSnapshotsList()) {
            if (snapshot.getName().equals(name)
                    && MessageTimes.instant(snapshot.getLockedUntil()).isAfter(Instant.now())) {
                throw new CommandFailure("snapshot " + name + " is locked until "
                        + HistoryOutputFormatter.time(snapshot.getLockedUntil()));
            }
        }
        DiffRequest sinceThen =
                DiffRequest.newBuilder().setBucket(bucket).setAt(name).build();
        DifferencePages.Summary changes = DifferencePages.of(server, sinceThen).summarize(0, _ -> true);
        long objects = changes.replaced() + changes.deleted();
        return objects == 0
                ? ""
                : "The snapshot has the earlier state of "
                        + HumanReadableText.count(objects, "changed or deleted object")
                        + ". That state is lost, unless the history or another snapshot has it too."
                        + "\nTo list the changes: "
                        + history.command("diff", bucket + "@" + name, bucket);
    }

    @Command(
            name = "lock",
            description =
                    "Protect a snapshot and its objects from deletion, also by administrators. A lock cannot be shortened.")
    int lock(
            @Mixin HistoryCommandMixin history,
            @Mixin BucketParameter bucket,
            @Parameters(index = "1", paramLabel = "NAME", description = "The name of the snapshot.") String name,
            @Option(
                            names = "--until",
                            required = true,
                            paramLabel = "WHEN",
                            converter = Expiry.Converter.class,
                            description = "The end of the lock: " + LOCK_END + ".")
                    Expiry until) {
        Instant end = endOf(until);
        Snapshot snapshot = history.send(server -> server.lockSnapshot(LockSnapshotRequest.newBuilder()
                .setBucket(bucket.name())
                .setName(name)
                .setLockedUntil(MessageTimes.message(end))
                .build()));
        return history.show(
                snapshot,
                () -> "snapshot " + name + " of " + bucket.name() + " is locked until "
                        + HistoryOutputFormatter.time(snapshot.getLockedUntil()));
    }

    @Command(
            name = "schedule",
            description = "Create snapshots regularly, or show the schedule.",
            footer = {
                "",
                "A new schedule replaces the present one. Existing snapshots stay until they expire.",
                "",
                "Examples:",
                "  anvil snapshot schedule photos 'hourly for 2 days, daily for a month'",
                "  anvil snapshot schedule backups 'every 6h for 30 days locked'",
                "  anvil snapshot schedule photos off"
            })
    int schedule(
            @Mixin HistoryCommandMixin history,
            @Mixin BucketParameter bucket,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "SCHEDULE",
                            converter = Schedules.Converter.class,
                            description = "Rules 'INTERVAL for DURATION [locked]' with commas between them, or off.")
                    @Nullable
                    Schedules wanted) {
        List<SnapshotSchedule> schedules = SnapshotSchedule.of(history.send(server -> wanted == null
                ? server.getHistory(
                        GetHistoryRequest.newBuilder().setBucket(bucket.name()).build())
                : server.putHistorySettings(PutHistorySettingsRequest.newBuilder()
                        .setBucket(bucket.name())
                        .setSchedules(SnapshotSchedule.message(wanted.all()))
                        .build())));
        return history.show(
                schedules, () -> "snapshot schedule of " + bucket.name() + ": " + SnapshotSchedule.format(schedules));
    }

    /** One argument with any number of schedules. */
    record Schedules(List<SnapshotSchedule> all) {
        static final class Converter implements ITypeConverter<Schedules> {
            @Override
            public Schedules convert(String text) {
                try {
                    return new Schedules(SnapshotSchedule.parseAll(text));
                } catch (IllegalArgumentException e) {
                    throw new TypeConversionException(e.getMessage());
                }
            }
        }
    }
}
