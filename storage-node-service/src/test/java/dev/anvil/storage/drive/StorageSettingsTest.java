package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.storage.engine.DriveSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class StorageSettingsTest {
    @Test
    void aSegmentAndTheLogOfAStandbyFitIntoThePartOfTheReserveThatCompactionUses() {
        StorageSettings settings = new Binder(
                        new MapConfigurationPropertySource(Map.of("storage.drives-root", "drives")))
                .bindOrCreate("storage", StorageSettings.class);

        for (long terabytes = 1; terabytes <= 32; terabytes *= 2) {
            DriveSettings engine = settings.engine(terabytes << 40);
            assertThat(engine.segmentBytes() + (1L << 30)).isLessThan(engine.reserveBytes() * 3 / 4);
        }
    }
}
