package dev.anvil.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemberSelectionTest {
    @Test
    void aLeavingMemberStaysUntilAnotherStandbyHasAllThatItMayHaveConfirmed() {
        List<CatalogueMember> nodes = Stream.of("primary", "staying", "leaving", "successor")
                .map(id -> new CatalogueMember(id, id, id))
                .toList();
        Roster ofThree = Roster.single(nodes.getFirst(), 1, 1, 0)
                .withLearners(nodes.subList(1, 3))
                .withFailover()
                .withPrimary("primary");
        Roster ofFour = ofThree.withMembers(nodes, Optional.of("leaving"));
        PrimaryTerm term = new PrimaryTerm(() -> 0, List.of());
        MemberSelection selection =
                new MemberSelection(nodes.getFirst(), ofFour, term, new Contacts(() -> 0), Map.of());
        term.observe(ofThree, 10, Map.of("staying", 10L, "leaving", 10L));

        term.observe(ofFour, 20, Map.of("staying", 19L, "leaving", 20L, "successor", 19L));
        assertThat(selection.next()).isEmpty();

        term.observe(ofFour, 30, Map.of("staying", 19L, "successor", 20L));
        assertThat(selection.next().orElseThrow().members())
                .extracting(CatalogueMember::id)
                .containsExactly("primary", "staying", "successor");
    }
}
