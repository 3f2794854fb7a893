package dev.anvil.metadata.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.rpc.RunningService;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AlertStoreIT {
    private final RunningService service = RunningService.shared();
    private final AlertStore store = service.bean(AlertStore.class);
    private final RegionalDatabase database = service.bean(RegionalDatabase.class);
    private final UUID first = new UUID(0, 1);
    private final UUID second = new UUID(0, 2);

    @Test
    void theNextHolderGetsTheDocumentAndAFormerOneCannotOverwriteIt() {
        assertThat(store.lease("chat", first, "")).contains("");
        assertThat(store.lease("chat", first, "told")).contains("told");
        assertThat(store.lease("chat", first, "")).contains("told");
        database.update("update alert_lease set renewed = now() + interval '59 seconds'");
        assertThat(store.lease("chat", second, "outdated")).isEmpty();
        database.update("update alert_lease set renewed = now() - interval '61 seconds'");
        assertThat(store.lease("chat", second, "outdated")).contains("told");
    }

    @Test
    void findingsReachOtherGatewaysUntilTheyExpire() {
        store.share(first, "old");
        store.share(first, "new");
        assertThat(store.sharedWith(first)).isEmpty();
        assertThat(store.sharedWith(second)).containsExactly("new");
        database.update("update shared_findings set renewed = now() - interval '3 minutes'");
        assertThat(store.sharedWith(second)).isEmpty();
    }
}
