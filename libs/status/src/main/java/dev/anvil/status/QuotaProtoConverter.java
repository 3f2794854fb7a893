package dev.anvil.status;

import dev.anvil.admin.v1.QuotaChange;
import dev.anvil.admin.v1.Usage;
import dev.anvil.model.Quota;
import dev.anvil.model.RetentionLimits;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts quotas and limits of retention to protobuf and back, and applies the messages that change them. */
public final class QuotaProtoConverter {
    /** The value that removes a limit in a change. */
    public static final long NO_LIMIT = -1;

    private QuotaProtoConverter() {}

    public static dev.anvil.admin.v1.Quota message(Quota quota) {
        dev.anvil.admin.v1.Quota.Builder message = dev.anvil.admin.v1.Quota.newBuilder();
        if (quota.bytes() != null) {
            message.setBytes(quota.bytes());
        }
        if (quota.objects() != null) {
            message.setObjects(quota.objects());
        }
        return message.build();
    }

    public static Quota quota(dev.anvil.admin.v1.Quota message) {
        return new Quota(
                message.hasBytes() ? message.getBytes() : null, message.hasObjects() ? message.getObjects() : null);
    }

    public static dev.anvil.admin.v1.RetentionLimits message(RetentionLimits limits) {
        dev.anvil.admin.v1.RetentionLimits.Builder message = dev.anvil.admin.v1.RetentionLimits.newBuilder();
        Optional.ofNullable(limits.historySeconds()).ifPresent(message::setHistorySeconds);
        Optional.ofNullable(limits.lockSeconds()).ifPresent(message::setLockSeconds);
        return message.build();
    }

    public static RetentionLimits limits(dev.anvil.admin.v1.RetentionLimits message) {
        return RetentionLimits.ofSeconds(
                message.hasHistorySeconds() ? message.getHistorySeconds() : null,
                message.hasLockSeconds() ? message.getLockSeconds() : null);
    }

    public static Quota apply(QuotaChange change, Quota quota) {
        return new Quota(
                change.hasBytes() ? limit(change.getBytes()) : quota.bytes(),
                change.hasObjects() ? limit(change.getObjects()) : quota.objects());
    }

    public static RetentionLimits apply(dev.anvil.admin.v1.RetentionLimits change, RetentionLimits limits) {
        return RetentionLimits.ofSeconds(
                change.hasHistorySeconds() ? limit(change.getHistorySeconds()) : limits.historySeconds(),
                change.hasLockSeconds() ? limit(change.getLockSeconds()) : limits.lockSeconds());
    }

    private static @Nullable Long limit(long requested) {
        return requested < 0 ? null : requested;
    }

    /** Returns the bytes that count towards a quota. */
    public static long usedBytes(Usage usage) {
        return usage.getBytes() + usage.getPendingBytes() + usage.getSnapshotBytes() + usage.getMetadataBytes();
    }
}
