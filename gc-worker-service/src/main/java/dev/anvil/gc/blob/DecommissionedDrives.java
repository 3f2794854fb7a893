package dev.anvil.gc.blob;

import dev.anvil.model.DriveId;

/** Tells which drives an operator has declared lost. */
@FunctionalInterface
public interface DecommissionedDrives {
    /** An absent drive is not decommissioned, however long it is absent. */
    boolean isDecommissioned(DriveId drive);
}
