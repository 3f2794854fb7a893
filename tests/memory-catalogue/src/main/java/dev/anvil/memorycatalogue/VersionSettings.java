package dev.anvil.memorycatalogue;

import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.runtime.failure.RefusalReason;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The changes of the tags and the object lock of a version at a time, as in {@code R__object_settings.sql}. */
record VersionSettings(ObjectAttributes stored, Instant now) {
    void requireDeletable(boolean bypassGovernance) {
        if (Boolean.TRUE.equals(stored.protection().legalHold())) {
            throw RefusalReason.OBJECT_LOCKED.failure();
        }
        requireAllowed(null, bypassGovernance);
    }

    ObjectAttributes tag(List<Tag> tags) {
        return withTags(stored, tags, after(stored.times().tags()));
    }

    ObjectAttributes lock(ObjectLockChange change) {
        return switch (change) {
            case ObjectLockChange.LegalHoldChange(boolean on) ->
                withLegalHold(stored, on, after(stored.times().legalHold()));
            case ObjectLockChange.RetentionChange retention -> {
                requireAllowed(retention.retention(), retention.bypassGovernance());
                Instant changed = timeOf(retention.retention(), after(timeOfRetention(stored)));
                yield withRetention(stored, retention.retention(), changed);
            }
        };
    }

    /** Of two changes at the same time, it keeps the stored one; the real catalogue compares their values. */
    ObjectAttributes merge(ObjectAttributes replica, boolean bypassGovernance) {
        ObjectAttributes merged = stored;
        AttributeChangeTimes times = replica.times();
        if (isLater(times.tags(), stored.times().tags())) {
            merged = withTags(merged, replica.tags(), times.tags());
        }
        if (isLater(times.legalHold(), stored.times().legalHold())) {
            merged = withLegalHold(merged, replica.protection().legalHold(), times.legalHold());
        }
        Retention retention = replica.protection().retention();
        Retention present = stored.protection().retention();
        boolean longer =
                retention != null && (present == null || retention.until().isAfter(present.until()));
        if (isLater(timeOfRetention(replica), timeOfRetention(stored)) && (times.retention() != null || longer)) {
            requireAllowed(retention, bypassGovernance);
            merged = withRetention(merged, retention, times.retention());
        }
        return merged;
    }

    private void requireAllowed(@Nullable Retention next, boolean bypassGovernance) {
        Retention present = stored.protection().retention();
        if (present != null
                && present.until().isAfter(now)
                && (next == null
                        || next.mode() != present.mode()
                        || next.until().isBefore(present.until()))
                && (present.mode() == RetentionMode.COMPLIANCE || !bypassGovernance)) {
            throw RefusalReason.OBJECT_LOCKED.failure();
        }
    }

    private Instant after(@Nullable Instant former) {
        return former == null || now.isAfter(former) ? now : former.plusMillis(1);
    }

    private static boolean isLater(@Nullable Instant changed, @Nullable Instant other) {
        return other == null || (changed != null && changed.isAfter(other));
    }

    private static @Nullable Instant timeOfRetention(ObjectAttributes attributes) {
        return timeOf(attributes.protection().retention(), attributes.times().retention());
    }

    /** In compliance mode, retention counts as changed at its end. */
    private static @Nullable Instant timeOf(@Nullable Retention retention, @Nullable Instant changed) {
        return retention != null && retention.mode() == RetentionMode.COMPLIANCE && isLater(retention.until(), changed)
                ? retention.until()
                : changed;
    }

    private static ObjectAttributes withTags(ObjectAttributes old, List<Tag> tags, @Nullable Instant changed) {
        return old.withTags(tags)
                .with(new AttributeChangeTimes(
                        changed, old.times().retention(), old.times().legalHold()));
    }

    private static ObjectAttributes withRetention(
            ObjectAttributes old, @Nullable Retention retention, @Nullable Instant changed) {
        Protection lock = old.protection();
        return old.with(new Protection(retention, lock.legalHold(), lock.encryption()))
                .with(new AttributeChangeTimes(
                        old.times().tags(), changed, old.times().legalHold()));
    }

    private static ObjectAttributes withLegalHold(
            ObjectAttributes old, @Nullable Boolean legalHold, @Nullable Instant changed) {
        Protection lock = old.protection();
        return old.with(new Protection(lock.retention(), legalHold, lock.encryption()))
                .with(new AttributeChangeTimes(old.times().tags(), old.times().retention(), changed));
    }
}
