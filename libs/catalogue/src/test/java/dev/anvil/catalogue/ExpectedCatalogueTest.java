package dev.anvil.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ExpectedCatalogueTest {
    private static final UUID OWN = new UUID(0, 2);
    private static final UUID OTHER = new UUID(0, 1);
    private static final UUID UNUSED = new UUID(0, 0);

    private final ExpectedCatalogue expected = new ExpectedCatalogue();

    @Test
    void drivesOutweighTheMetadataService() {
        expected.noteServed(new CatalogueStamp(OTHER, 7));
        drivesOf(OWN, UNUSED, UNUSED);

        assertThat(expected.forCall()).contains(OWN);
        assertThat(expected.stamp()).contains(new CatalogueStamp(OWN, 0));

        expected.noteServed(new CatalogueStamp(OWN, 9));
        assertThat(expected.stamp()).contains(new CatalogueStamp(OWN, 9));
    }

    @Test
    void strayDriveDoesNotStopTheStore() {
        drivesOf(OWN, OWN, OTHER);
        assertThat(expected.forCall()).contains(OWN);

        expected.noteServed(new CatalogueStamp(OWN, 1));
        drivesOf(OWN, OTHER);
        assertThat(expected.forCall()).contains(OWN);
    }

    @Test
    void ownerOutlastsAnEmptyViewButNotErasedDrives() {
        drivesOf(OWN);
        expected.noteServed(new CatalogueStamp(OTHER, 1));

        drivesOf();
        assertThat(expected.forCall()).contains(OWN);

        drivesOf(UNUSED);
        assertThat(expected.forCall()).isEmpty();
        assertThat(expected.stamp()).contains(new CatalogueStamp(OTHER, 1));
    }

    @Test
    void firstCommitNamesItsCatalogueBeforeTheDrivesAnnounceIt() {
        drivesOf(UNUSED);
        long generation = expected.generation();
        expected.noteServed(new CatalogueStamp(OWN, 1));

        assertThat(expected.commit(generation, expected::forCall)).contains(OWN);
    }

    @Test
    void shardsAreNotCommittedAfterAChangeOfTheCatalogue() {
        expected.noteServed(new CatalogueStamp(OWN, 1));
        long generation = expected.generation();
        expected.noteServed(new CatalogueStamp(OTHER, 1));
        expected.noteServed(new CatalogueStamp(OWN, 1));

        assertThatThrownBy(() -> expected.commit(generation, expected::forCall))
                .hasMessageContaining("has changed since the shards were written");
    }

    private void drivesOf(UUID... catalogues) {
        List<DriveView> drives = Stream.of(catalogues)
                .map(catalogue -> Optional.of(catalogue).filter(id -> !id.equals(UNUSED)))
                .map(catalogue -> new DriveView.Details("", "", "", Optional.empty(), false, catalogue))
                .map(details ->
                        new DriveView(DriveId.create(), 1, 0, true, true, 0, new DriveView.Space(1, 0), details))
                .toList();
        HostPort address = new HostPort("127.0.0.1", 1);
        expected.noteView(ClusterView.of(
                1,
                false,
                List.of(new NodeView(
                        NodeId.create(), NodeRole.STORAGE, address, "", NodeState.UP, Instant.EPOCH, drives, false))));
    }
}
