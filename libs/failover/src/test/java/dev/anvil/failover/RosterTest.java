package dev.anvil.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RosterTest {
    private final Roster cluster =
            single(10, 0).withLearners(List.of(member("b"), member("c"))).withFailover();

    @Test
    void aSingleMemberGivesWayToMembersThatItHasNotReplaced() {
        assertThat(single(20, 0).givesWayTo(cluster)).isTrue();
        assertThat(single(20, 10).givesWayTo(cluster)).isFalse();
    }

    @Test
    void aReplacedMemberTakesNoNodeBackByStartingLater() {
        assertThat(single(30, 0).supersedes(single(20, 10))).isFalse();
        assertThat(single(30, 0).givesWayTo(single(20, 10))).isTrue();
        assertThat(single(20, 10).givesWayTo(single(30, 0))).isFalse();
    }

    @Test
    void ofTwoReplacementsTheFirstStays() {
        assertThat(single(30, 10).givesWayTo(single(20, 10))).isTrue();
        assertThat(single(20, 10).givesWayTo(single(30, 10))).isFalse();
    }

    @Test
    void aMemberMayStopOnlyWhileBothOthersWork() {
        Roster roster = cluster.withPrimary("a");
        assertThat(roster.servesWithout("a", List.of("b", "c"))).isTrue();
        assertThat(roster.servesWithout("c", List.of("b"))).isTrue();
        assertThat(roster.servesWithout("a", List.of("b", "learner"))).isFalse();
        assertThat(roster.servesWithout("b", List.of("b", "learner"))).isFalse();
    }

    private static Roster single(long generation, long replaces) {
        return Roster.single(member("a"), 1, generation, replaces);
    }

    private static CatalogueMember member(String id) {
        return new CatalogueMember(id, id, id);
    }
}
