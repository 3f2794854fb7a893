package dev.anvil.gc.expire;

import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.lifecycle.LifecycleCalendar;
import dev.anvil.catalogue.lifecycle.LifecycleRules;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which versions expire. It receives the versions of a bucket in listing order and remembers the previous one,
 * because a version becomes noncurrent when its successor is created, and a delete marker expires only if no other
 * version of the key follows.
 */
final class ExpirationEvaluator {
    private final LifecycleRules rules;
    private final LifecycleCalendar calendar;
    private final Instant now;
    private final Instant horizon;
    private final Function<ObjectSummary, Map<String, String>> tags;
    private final List<DeletionRequest> deletions = new ArrayList<>();
    private final SequencedMap<String, Long> dueMillis = new LinkedHashMap<>();
    private @Nullable ObjectSummary previous;
    private int noncurrent;

    /** @param horizon later expirations are ignored; not before {@code now} */
    ExpirationEvaluator(
            LifecycleRules rules,
            LifecycleCalendar calendar,
            Instant now,
            Instant horizon,
            Function<ObjectSummary, Map<String, String>> tags) {
        this.rules = rules;
        this.calendar = calendar;
        this.now = now;
        this.horizon = horizon;
        this.tags = tags;
    }

    void evaluate(ObjectSummary version) {
        String key = version.key().value();
        if (previous != null && !previous.key().equals(version.key())) {
            endKey();
        }
        dueMillis.putIfAbsent(key, 0L);
        if (version.latest()) {
            // The next page may start with the same key if the version at which the page ended has been deleted.
            noncurrent = 0;
            if (!version.deleteMarker()) {
                rules.currentVersionExpiration(
                                calendar, key, version.size(), version.modified(), () -> tags.apply(version))
                        .ifPresent(due -> expire(version, null, due.when()));
            }
        } else if (previous != null) {
            rules.noncurrentExpiration(
                            calendar,
                            key,
                            version.size(),
                            previous.modified(),
                            noncurrent,
                            horizon,
                            () -> tags.apply(version))
                    .ifPresent(due -> expire(version, version.version(), due));
            noncurrent++;
        }
        previous = version;
    }

    /** Declares that the last key has no further version. */
    void endKey() {
        ObjectSummary last = previous;
        if (last != null && last.latest() && last.deleteMarker()) {
            rules.deleteMarkerExpiration(calendar, last.key().value(), last.modified())
                    .ifPresent(due -> expire(last, last.version(), due));
        }
        previous = null;
        noncurrent = 0;
    }

    List<DeletionRequest> takeDeletions() {
        List<DeletionRequest> taken = List.copyOf(deletions);
        deletions.clear();
        return taken;
    }

    /** Returns the keys that have ended, in their order, each with the time of its next expiration or with 0. */
    SequencedMap<String, Long> takeEndedKeys() {
        SequencedMap<String, Long> ended = new LinkedHashMap<>(dueMillis);
        if (previous != null) {
            ended.remove(previous.key().value());
        }
        ended.keySet().forEach(dueMillis::remove);
        return ended;
    }

    /** Makes a key due at that time, but not in this run. */
    void revisit(ObjectKey key, Instant due) {
        long millis = Math.max(due.toEpochMilli(), now.toEpochMilli() + 1);
        dueMillis.merge(key.value(), millis, (known, next) -> known == 0 ? next : Math.min(known, next));
    }

    private void expire(ObjectSummary version, @Nullable VersionId versionId, Instant due) {
        if (!due.isAfter(now)) {
            deletions.add(deletion(version, versionId));
        } else if (!due.isAfter(horizon)) {
            revisit(version.key(), due);
        }
    }

    /**
     * Returns a deletion without effect if the version has changed. A null version keeps its id when it is overwritten,
     * and its content may be the same, so the modification time is compared.
     *
     * @param versionId the version to delete, or null to delete the object according to the bucket's versioning
     */
    private static DeletionRequest deletion(ObjectSummary version, @Nullable VersionId versionId) {
        ETag etag = version.etag();
        WritePreconditions unchanged =
                WritePreconditions.unchanged(etag == null ? null : etag.value(), version.modified());
        return new DeletionRequest(version.key(), versionId, unchanged);
    }
}
