package dev.anvil.storage.engine.disk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class StickyFailureFsyncTest {
    @Test
    void allSyncsFailAfterTheFirstFailure() throws IOException {
        StickyFailureFsync syncs = new StickyFailureFsync();
        syncs.run(() -> {});
        assertThatThrownBy(() -> syncs.run(() -> {
                    throw new IOException("pages were lost");
                }))
                .hasMessage("pages were lost");
        assertThatThrownBy(() -> syncs.run(() -> {}))
                .isInstanceOf(IOException.class)
                .hasRootCauseMessage("pages were lost");
    }
}
