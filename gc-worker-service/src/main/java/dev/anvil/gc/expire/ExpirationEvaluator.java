package dev.anvil.gc.expire;

import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.lifecycle.LifecycleCalendar;
import dev.anvil.catalogue.lifecycle.LifecycleRules;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.model.ETag;
import dev.anvil.model.VersionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    private final Function<ObjectSummary, Map<String, String>> tags;

    private @Nullable ObjectSummary previous;
    private int noncurrent;

    ExpirationEvaluator(
            LifecycleRules rules,
            LifecycleCalendar calendar,
            Instant now,
            Function<ObjectSummary, Map<String, String>> tags) {
        this.rules = rules;
        this.calendar = calendar;
        this.now = now;
        this.tags = tags;
    }

    List<DeletionRequest> evaluate(List<ListEntry> versions) {
        List<DeletionRequest> deletions = new ArrayList<>();
        for (ListEntry entry : versions) {
            if (entry instanceof ObjectSummary version) {
                evaluate(version, deletions);
            }
        }
        return deletions;
    }

    private void evaluate(ObjectSummary version, List<DeletionRequest> deletions) {
        ObjectSummary newer = previous;
        if (newer == null || !newer.key().equals(version.key())) {
            addLoneMarker(deletions);
            noncurrent = 0;
            newer = null;
        }
        if (version.latest()) {
            // The next page may start with the same key if the version at which the page ended has been deleted.
            noncurrent = 0;
            addCurrent(version, deletions);
        } else if (newer != null) {
            addNoncurrent(version, newer, deletions);
            noncurrent++;
        }
        previous = version;
    }

    /** Returns the remaining decisions after the last page. */
    List<DeletionRequest> end() {
        List<DeletionRequest> deletions = new ArrayList<>();
        addLoneMarker(deletions);
        previous = null;
        return deletions;
    }

    private void addCurrent(ObjectSummary version, List<DeletionRequest> deletions) {
        if (!version.deleteMarker()
                && rules.currentVersionExpiration(
                                calendar,
                                version.key().value(),
                                version.size(),
                                version.modified(),
                                () -> tags.apply(version))
                        .filter(due -> !due.when().isAfter(now))
                        .isPresent()) {
            deletions.add(deletion(version, null));
        }
    }

    private void addNoncurrent(ObjectSummary version, ObjectSummary newer, List<DeletionRequest> deletions) {
        if (rules.isNoncurrentDue(
                calendar,
                version.key().value(),
                version.size(),
                newer.modified(),
                noncurrent,
                now,
                () -> tags.apply(version))) {
            deletions.add(deletion(version, version.version()));
        }
    }

    private void addLoneMarker(List<DeletionRequest> deletions) {
        ObjectSummary last = previous;
        if (last != null
                && last.latest()
                && last.deleteMarker()
                && rules.isDeleteMarkerDue(calendar, last.key().value(), last.modified(), now)) {
            deletions.add(deletion(last, last.version()));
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
