package dev.anvil.metadata.rpc;

import com.google.protobuf.Timestamp;
import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Burst;
import dev.anvil.api.v1.ChangeOptions;
import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.Differences;
import dev.anvil.api.v1.Edit;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.MassDeletion;
import dev.anvil.api.v1.Snapshot;
import dev.anvil.api.v1.SnapshotSchedule;
import dev.anvil.api.v1.UnreliablePeriod;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.peer.AuthorProtoConverter;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.bucket.DeletedBucket;
import dev.anvil.metadata.history.BranchStore;
import dev.anvil.metadata.history.BucketHistoryStore;
import dev.anvil.metadata.history.BucketSnapshotStore;
import dev.anvil.metadata.history.Change;
import dev.anvil.metadata.history.ChangeRequest;
import dev.anvil.metadata.history.DifferencePage;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.model.Author;
import dev.anvil.model.BucketName;
import dev.anvil.model.PointInTime;
import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Converts the messages of the history. */
final class HistoryProtoConverter {
    private HistoryProtoConverter() {}

    static History.Builder message(BucketHistoryStore.History history, BucketUsage usage) {
        History.Builder message = History.newBuilder()
                .setRetention(message(history.retention()))
                .setDefaultRetention(history.defaultRetention())
                .setEarliest(message(history.earliest()))
                .setNow(message(history.now()))
                .setHistoryBytes(usage.historyBytes())
                .setSnapshotBytes(usage.snapshotBytes());
        BucketHistoryStore.MassDeletion deletion = history.massDeletion();
        if (deletion != null) {
            message.setMassDeletion(MassDeletion.newBuilder()
                    .setUndoAt(PointInTime.Time.justBefore(deletion.started()).toString())
                    .setUndoUntil(deletion.undoUntil())
                    .setStarted(message(deletion.started()))
                    .setObjects(deletion.objects()));
            setAuthor(deletion.author(), message.getMassDeletionBuilder()::setAuthor);
        }
        return message;
    }

    static BucketChange message(Change change) {
        Instant published = change.published();
        BucketChange.Builder message = BucketChange.newBuilder()
                .setChangeId(change.id().toString())
                .setKind(BucketChange.Kind.valueOf(change.kind().name()))
                .setState(BucketChange.State.valueOf(change.state().name()))
                .setPrefix(change.prefix())
                .setStarted(message(change.started()))
                .setAdded(change.added())
                .setReplaced(change.replaced())
                .setDeleted(change.deleted())
                .setBytes(change.bytes())
                .addAllConflicts(change.conflicts())
                .setSkipped(change.skipped());
        setAuthor(change.author(), message::setAuthor);
        if (published != null) {
            message.setUndoAt(PointInTime.Time.justBefore(published).toString())
                    .setPublishedAt(new PointInTime.Time(published).toString());
        }
        return message.build();
    }

    static Burst message(BucketHistoryStore.Burst burst) {
        Burst.Builder message = Burst.newBuilder()
                .setStarted(message(burst.started()))
                .setEnded(message(burst.ended()))
                .setWritten(burst.written())
                .setDeleted(burst.deleted())
                .setSince(PointInTime.Time.justBefore(burst.started()).toString())
                .setUntil(new PointInTime.Time(burst.ended()).toString());
        setAuthor(burst.author(), message::setAuthor);
        return message.build();
    }

    static Edit message(BucketHistoryStore.Edit edit) {
        Edit.Builder message = Edit.newBuilder()
                .setKind(Edit.Kind.valueOf(edit.kind().name()))
                .setTime(message(edit.time()))
                .setVersionId(edit.version().value())
                .setSize(edit.size())
                .setUndoAt(PointInTime.Time.justBefore(edit.time()).toString());
        setAuthor(edit.author(), message::setAuthor);
        return message.build();
    }

    static Differences message(DifferencePage page) {
        Differences.Builder message = Differences.newBuilder();
        for (DifferencePage.Difference difference : page.differences()) {
            Difference.Builder added = message.addDifferencesBuilder()
                    .setKey(difference.key())
                    .setKind(Difference.Kind.valueOf(difference.kind().name()))
                    .setSize(difference.size())
                    .setConflict(difference.conflict())
                    .setEncryptionRefused(difference.encryptionRefused())
                    .setGrantsRemoved(difference.grantsRemoved());
            setAuthor(difference.author(), added::setAuthor);
            setIfPresent(difference.edited(), added::setEdited);
        }
        String next = page.next();
        if (next != null) {
            message.setNextPageToken(Base64.getUrlEncoder().encodeToString(next.getBytes(StandardCharsets.UTF_8)));
        }
        return message.build();
    }

    static @Nullable Author author(String id) {
        try {
            return Author.parse(id);
        } catch (IllegalArgumentException e) {
            throw ServiceFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the least key of a page. */
    static String pageStart(String token) {
        return PostgresTextValidator.of(
                "the page token", new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8));
    }

    static Snapshot message(BucketSnapshotStore.Snapshot snapshot, BucketName bucket) {
        Snapshot.Builder message = Snapshot.newBuilder()
                .setName(snapshot.name().value())
                .setCreated(message(snapshot.created()))
                .setBucketName(
                        snapshot.name().nameOf(bucket).map(BucketName::value).orElse(""));
        setIfPresent(snapshot.lockedUntil(), message::setLockedUntil);
        setIfPresent(snapshot.expires(), message::setExpires);
        message.setCursor(Objects.toString(snapshot.cursor(), ""));
        return message.build();
    }

    static UnreliablePeriod message(BucketHistoryStore.UnreliablePeriod period) {
        return UnreliablePeriod.newBuilder()
                .setStart(message(period.start()))
                .setEnd(message(period.end()))
                .build();
    }

    static SnapshotSchedule message(BucketSnapshotStore.Schedule schedule) {
        return SnapshotSchedule.newBuilder()
                .setEvery(message(schedule.every()))
                .setKeep(message(schedule.keep()))
                .setLocked(schedule.locked())
                .build();
    }

    static BucketSnapshotStore.Schedule schedule(SnapshotSchedule message) {
        return new BucketSnapshotStore.Schedule(
                duration(message.getEvery()), duration(message.getKeep()), message.getLocked());
    }

    static Branch message(BranchStore.Branch branch) {
        Branch.Builder message = Branch.newBuilder()
                .setName(branch.name().value())
                .setBaseBucket(branch.base().value())
                .setBaseTime(message(branch.baseTime()));
        setIfPresent(branch.expires(), message::setExpires);
        setIfPresent(branch.lastMerged(), message::setLastMerged);
        return message.build();
    }

    static dev.anvil.api.v1.DeletedBucket message(DeletedBucket bucket) {
        return dev.anvil.api.v1.DeletedBucket.newBuilder()
                .setName(bucket.name().value())
                .setDeleted(message(bucket.deleted()))
                .setExpires(message(bucket.expires()))
                .build();
    }

    /** Throws for a restriction of a later release, which must not be ignored. */
    static List<ChangeRequest.Restriction> restrictions(ChangeOptions options) {
        return options.getRestrictionsList().stream()
                .map(restriction -> ChangeRequest.Restriction.valueOf(restriction.name()))
                .toList();
    }

    static @Nullable Retention retention(ChangeOptions options) {
        return options.hasRetainUntil()
                ? new Retention(
                        options.getComplianceMode() ? RetentionMode.COMPLIANCE : RetentionMode.GOVERNANCE,
                        instant(options.getRetainUntil()))
                : null;
    }

    /** Whole seconds are sufficient for all times and durations that clients set. */
    static Instant instant(Timestamp message) {
        return Instant.ofEpochSecond(Math.clamp(message.getSeconds(), 0, Instant.MAX.getEpochSecond()));
    }

    static Duration duration(com.google.protobuf.Duration message) {
        return Duration.ofSeconds(message.getSeconds());
    }

    static Timestamp message(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }

    private static com.google.protobuf.Duration message(Duration duration) {
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(duration.toSeconds())
                .build();
    }

    private static void setIfPresent(@Nullable Instant time, Consumer<Timestamp> setter) {
        if (time != null) {
            setter.accept(message(time));
        }
    }

    private static void setAuthor(@Nullable Author author, Consumer<dev.anvil.api.v1.Author> setter) {
        if (author != null) {
            setter.accept(AuthorProtoConverter.message(author));
        }
    }
}
