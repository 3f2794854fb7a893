package dev.anvil.metadata.upkeep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.metadata.RegionalCatalogue;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CatalogueMaintenanceIT {
    /** Drives compare the epoch after a restore from a backup, so it must always advance. */
    @Test
    void failingStepDoesNotStopTheOthers() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            CatalogueMaintenance upkeep =
                    new CatalogueMaintenance(catalogue.database, catalogue.usage, Optional.empty(), Duration.ofDays(1));
            long before = epoch(catalogue);
            catalogue
                    .jdbc
                    .sql("alter function fold_usage(integer) rename to renamed")
                    .update();

            assertThatThrownBy(upkeep::run).hasMessageContaining("fold_usage");

            assertThat(epoch(catalogue)).isGreaterThan(before);
        }
    }

    private static long epoch(RegionalCatalogue catalogue) {
        return catalogue
                .jdbc
                .sql("select epoch from catalogue")
                .query(Long.class)
                .single();
    }
}
