package dev.anvil.model;

import java.util.UUID;

/**
 * Identifies a regional catalogue and its age. A drive belongs to one catalogue; if the epoch is lower than one that
 * the drive has seen, the catalogue was restored from a backup.
 */
public record CatalogueStamp(UUID catalogue, long epoch) {
    public CatalogueStamp {
        if (epoch < 0) {
            throw new IllegalArgumentException("an epoch must not be negative: " + epoch);
        }
    }
}
