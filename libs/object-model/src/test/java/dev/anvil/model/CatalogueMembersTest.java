package dev.anvil.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.redundancy.CatalogueMembers;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.CatalogueServer.Standby;
import dev.anvil.model.redundancy.CatalogueServer.Standby.Role;
import dev.anvil.model.redundancy.CatalogueServer.Standby.State;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CatalogueMembersTest {
    @Test
    void aMemberIsRemovedOnlyOnPurposeAndNeverWithTheMajority() {
        CatalogueMembers healthy = members(standby("c", State.SYNCHRONOUS, Role.VOTER));
        assertThat(healthy.obstacleToRemoval("d", Set.of("a", "b", "c"), false)).isEmpty();
        assertThat(healthy.obstacleToRemoval("a", Set.of("b", "c"), false))
                .get()
                .asString()
                .contains("drain it");
        assertThat(healthy.obstacleToRemoval("a", Set.of("b", "c"), true)).isEmpty();
        assertThat(healthy.obstacleToRemoval("b", Set.of("c"), true))
                .get()
                .asString()
                .contains("fewer than two");

        CatalogueMembers degraded = members(standby("c", State.FAILED, Role.VOTER));
        assertThat(degraded.obstacleToRemoval("b", Set.of("a", "c"), true)).isPresent();
        assertThat(degraded.obstacleToRemoval("c", Set.of("a", "b"), true)).isEmpty();
    }

    @Test
    void aLeavingMemberIsStillOneAndALearnerNotYet() {
        assertThat(members(standby("c", State.FAILED, Role.LEAVING)).addresses())
                .contains("c");
        CatalogueMembers learning = members(standby("c", State.BEHIND, Role.LEARNER));
        assertThat(learning.addresses()).doesNotContain("c");
        assertThat(learning.replacement()).isPresent();
    }

    private static CatalogueMembers members(Standby third) {
        List<Standby> standbys = List.of(standby("b", State.SYNCHRONOUS, Role.VOTER), third);
        return CatalogueMembers.of(
                List.of(new CatalogueServer(List.of(), "a", "a", "/data", 0, 0L, 1, 2, standbys, "")));
    }

    private static Standby standby(String address, State state, Role role) {
        return new Standby(address, "", state, 0L, false, new Standby.Member(address, role, "", 0));
    }
}
