package dev.anvil.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.SpaceDescription;
import org.junit.jupiter.api.Test;

class SpaceFormatterTest {
    @Test
    void dataThatIsKeptAfterARestoreIsNotCalledGarbage() {
        SpaceDescription.Builder space = SpaceDescription.newBuilder().setGarbageBytes(1 << 20);

        assertThat(SpaceFormatter.use(space.build())).endsWith("1.0 MiB garbage");
        assertThat(SpaceFormatter.use(space.setDeletionHalted(true).build()))
                .contains("newer data")
                .doesNotContain("garbage");
    }
}
