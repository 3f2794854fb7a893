package dev.anvil.catalogue;

import dev.anvil.catalogue.attribute.Retention;
import org.jspecify.annotations.Nullable;

/** A change of a version's object lock. */
public sealed interface ObjectLockChange {
    /** Sets the retention, or removes it if {@code retention} is null. */
    record RetentionChange(@Nullable Retention retention, boolean bypassGovernance) implements ObjectLockChange {}

    record LegalHoldChange(boolean on) implements ObjectLockChange {}
}
