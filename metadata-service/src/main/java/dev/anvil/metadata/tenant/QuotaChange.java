package dev.anvil.metadata.tenant;

import dev.anvil.model.Quota;
import org.jspecify.annotations.Nullable;

/** A change of a quota. Null leaves a limit unchanged, a negative value removes it. */
public record QuotaChange(@Nullable Long bytes, @Nullable Long objects) {
    public static final QuotaChange NONE = new QuotaChange(null, null);

    public Quota applyTo(Quota quota) {
        return new Quota(changed(quota.bytes(), bytes), changed(quota.objects(), objects));
    }

    static @Nullable Long changed(@Nullable Long current, @Nullable Long requested) {
        if (requested == null) {
            return current;
        }
        return requested < 0 ? null : requested;
    }
}
