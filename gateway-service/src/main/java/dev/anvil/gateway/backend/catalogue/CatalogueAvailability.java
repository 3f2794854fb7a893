package dev.anvil.gateway.backend.catalogue;

import java.util.Optional;

/** Whether the catalogue is available. Returns immediately with the result of the last check. */
public interface CatalogueAvailability {
    /** Describes what is not available; empty if everything is. */
    Optional<String> problem();

    /** Returns whether the problem is that the metadata services have another catalogue than the drives. */
    boolean isWrong();

    /** Returns whether additions are refused, because the file system of the databases is nearly full. */
    boolean isFull();
}
