package dev.anvil.metadata.upkeep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UpkeepIT {
    /** Drives compare the epoch after a restore from a backup, so it must always advance. */
    @Test
    void failingStepDoesNotStopTheOthers() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            Upkeep upkeep = new Upkeep(catalogue.database, catalogue.usage, Optional.empty(), Duration.ofDays(1));
            long before = epoch(catalogue);
            catalogue
                    .jdbc
                    .sql("alter function fold_usage(integer) rename to renamed")
                    .update();

            assertThatThrownBy(upkeep::run).hasMessageContaining("fold_usage");

            assertThat(epoch(catalogue)).isGreaterThan(before);
        }
    }

    @Test
    void epochCatchesUpWithIdleRoundsUnlessTheCatalogueWasRestored() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            Upkeep upkeep = new Upkeep(catalogue.database, catalogue.usage, Optional.empty(), Duration.ofDays(1));
            for (int round = 0; round < 10; round++) {
                upkeep.advanceEpoch();
            }
            catalogue.database.call("select pg_current_xact_id()");
            upkeep.advanceEpoch();
            assertThat(epoch(catalogue)).isEqualTo(12);

            for (int round = 0; round < 10; round++) {
                upkeep.advanceEpoch();
            }
            catalogue.database.update("update catalogue set epoch = 5");
            upkeep.advanceEpoch();
            assertThat(epoch(catalogue)).isEqualTo(6);
        }
    }

    @Test
    void replicaThatDidNotWriteTheLastEpochDoesNotHideARestore() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            Upkeep upkeep = new Upkeep(catalogue.database, catalogue.usage, Optional.empty(), Duration.ofDays(1));
            upkeep.advanceEpoch();
            long ofBackup = epoch(catalogue);
            for (int round = 0; round < 10; round++) {
                upkeep.advanceEpoch();
            }
            catalogue.database.update(
                    "update catalogue set epoch = epoch + 10, advanced_by = pg_current_xact_id()::text::bigint");
            upkeep.advanceEpoch();

            catalogue.database.update("update catalogue set epoch = ?", ofBackup);
            upkeep.advanceEpoch();

            assertThat(epoch(catalogue)).isEqualTo(ofBackup + 1);
        }
    }

    @Test
    void backupLosesTheDrivesOfDecommissionedNodesButNotOfStoppedOnes() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            Upkeep upkeep = new Upkeep(catalogue.database, catalogue.usage, Optional.empty(), Duration.ofDays(1));
            List<DriveId> drives = RegionalCatalogue.DRIVES.subList(0, 3);
            catalogue
                    .jdbc
                    .sql("insert into backup (name, place, drives) values ('b', '/backups', ?)")
                    .param(drives.stream().map(DriveId::value).toArray(UUID[]::new))
                    .update();

            upkeep.noteDrivesOfBackups(ClusterView.of(
                    1,
                    false,
                    List.of(node(NodeState.DOWN, drives.get(0)), node(NodeState.DECOMMISSIONED, drives.get(1)))));
            upkeep.noteDrivesOfBackups(ClusterView.EMPTY);

            assertThat(catalogue
                            .jdbc
                            .sql("select unnest(missing_drives) from backup")
                            .query(UUID.class)
                            .list())
                    .containsExactly(drives.get(1).value(), drives.get(2).value());
        }
    }

    private static NodeView node(NodeState state, DriveId drive) {
        return new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("node", 1),
                "",
                state,
                Instant.EPOCH,
                List.of(new DriveView(drive, 1, 0, true, true)),
                false);
    }

    private static long epoch(RegionalCatalogue catalogue) {
        return catalogue
                .jdbc
                .sql("select epoch from catalogue")
                .query(Long.class)
                .single();
    }
}
