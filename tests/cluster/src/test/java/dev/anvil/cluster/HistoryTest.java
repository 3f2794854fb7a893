package dev.anvil.cluster;

import static dev.anvil.cluster.Attempt.ABSENT;
import static dev.anvil.cluster.Attempt.CONTENT;
import static dev.anvil.cluster.Attempt.LEGAL_HOLD;
import static dev.anvil.cluster.Attempt.RETENTION;
import static dev.anvil.cluster.Attempt.TAGS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cluster.Attempt.Outcome;
import dev.anvil.cluster.Attempt.Target;
import dev.anvil.cluster.History.State;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The history must find the errors that the random changes look for. */
@RunsIn(Level.CI)
class HistoryTest {
    private static final Target VERSION = new Target("bucket", "key", "v1");
    private static final Target LATER = VERSION.withVersion("v2");

    private long time;

    /** Requests do not overlap. */
    private final History history = new History(() -> time += 10_000_000);

    /** A version of the final state. */
    private record Found(Target target, Map<String, String> properties) {}

    @Test
    void lostAndReturnedVersionsAreFound() {
        change("a", VERSION, CONTENT, "0");
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0")))).isEmpty();
        assertThat(contradictions(state("a"))).hasSize(1);
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0")), state("b")))
                .hasSize(1);
        change("b", VERSION, CONTENT, ABSENT);
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0")), state("b")))
                .isEmpty();
        assertThat(contradictions(state("a"), state("b")))
                .as("a deletion concerns only its own site")
                .hasSize(1);
        assertThat(contradictions(state("b", found(VERSION, CONTENT, "0")))).hasSize(1);
    }

    @Test
    void olderSettingsAreFound() {
        change("a", VERSION, CONTENT, "0").with(TAGS, ABSENT);
        change("a", VERSION, TAGS, "n1");
        change("b", VERSION, TAGS, "n2");
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0", TAGS, "n2"))))
                .isEmpty();
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0", TAGS, "n1"))))
                .hasSize(1);
        Attempt unanswered = history.begin("a", VERSION).with(TAGS, "n3");
        assertThat(unanswered.outcome()).isEqualTo(Outcome.UNKNOWN);
        for (String possible : List.of("n2", "n3")) {
            assertThat(contradictions(state("a", found(VERSION, CONTENT, "0", TAGS, possible))))
                    .isEmpty();
        }
        assertThat(contradictions(
                        state("a", found(VERSION, CONTENT, "0", TAGS, "n2")),
                        state("b", found(VERSION, CONTENT, "0", TAGS, "n3"))))
                .as("both are possible, but not at the same time")
                .hasSize(1);
    }

    @Test
    void changesOfADeletedVersionNeedNotReachAnotherSite() {
        change("a", VERSION, CONTENT, "0").with(TAGS, ABSENT);
        change("b", VERSION, TAGS, "n1");
        change("a", VERSION, TAGS, "n2");
        State withoutLastChange = state("b", found(VERSION, CONTENT, "0", TAGS, "n1"));
        assertThat(contradictions(withoutLastChange)).hasSize(1);
        change("a", VERSION, CONTENT, ABSENT);
        assertThat(contradictions(withoutLastChange)).isEmpty();
        assertThat(contradictions(state("b", found(VERSION, CONTENT, "0", TAGS, ABSENT))))
                .as("its own change")
                .hasSize(1);
    }

    @Test
    void replicaMayStayPrivateAfterAChangeWithoutAnswer() {
        change("a", VERSION, CONTENT, "0").with(Attempt.ACL, "private");
        Attempt opening = history.begin("b", VERSION).with(Attempt.ACL, "public-read");
        State unchanged = state("b", found(VERSION, CONTENT, "0", Attempt.ACL, "private"));
        assertThat(contradictions(unchanged)).isEmpty();
        opening.end(Outcome.DONE);
        assertThat(contradictions(unchanged)).hasSize(1);
    }

    @Test
    void replicaMayKeepItsDefaultRetentionUntilAChangeTakesEffect() {
        String requested = "GOVERNANCE 2030-01-01";
        change("a", VERSION, CONTENT, "0").with(RETENTION, Attempt.ANY);
        history.begin("a", VERSION).with(RETENTION, requested).end(Outcome.UNKNOWN);
        Attempt removal = history.begin("a", VERSION).with(RETENTION, ABSENT);
        State original = state("a", found(VERSION, CONTENT, "0", RETENTION, ABSENT));
        State replica = state("b", found(VERSION, CONTENT, "0", RETENTION, "GOVERNANCE 2029-01-01"));

        assertThat(contradictions(original, replica)).isEmpty();
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0", RETENTION, requested)), replica))
                .singleElement()
                .asString()
                .contains("the sites disagree");
        removal.end(Outcome.DONE);
        assertThat(contradictions(original, replica)).anyMatch(problem -> problem.contains("the sites disagree"));
    }

    @Test
    void lostLocksAreFound() {
        change("a", VERSION, CONTENT, "0").with(LEGAL_HOLD, "OFF").with(RETENTION, ABSENT);
        change("a", VERSION, LEGAL_HOLD, "ON");
        change("b", VERSION, CONTENT, ABSENT);
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0", LEGAL_HOLD, "ON"))))
                .as("the other site may not know the lock yet")
                .isEmpty();
        change("a", VERSION, CONTENT, ABSENT);
        assertThat(contradictions(state("a"))).hasSize(1);
    }

    @Test
    void deletedVersionCanBeDeletedAgain() {
        change("a", VERSION, CONTENT, "0").with(RETENTION, "GOVERNANCE 2030-01-01");
        change("a", VERSION, CONTENT, ABSENT).bypassingGovernance();
        change("a", VERSION, CONTENT, ABSENT);
        assertThat(contradictions(state("a"))).isEmpty();
    }

    @Test
    void complianceIsOnlyExtended() {
        change("a", VERSION, CONTENT, "0").with(RETENTION, ABSENT);
        change("a", VERSION, RETENTION, "COMPLIANCE 2030-01-02");
        change("b", VERSION, RETENTION, "COMPLIANCE 2030-01-01");
        change("b", VERSION, RETENTION, "GOVERNANCE 2031-01-01");
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0", RETENTION, "COMPLIANCE 2030-01-02"))))
                .isEmpty();
        for (String lost : List.of("COMPLIANCE 2030-01-01", "GOVERNANCE 2031-01-01")) {
            assertThat(contradictions(state("a", found(VERSION, CONTENT, "0", RETENTION, lost))))
                    .hasSize(1);
        }
    }

    @Test
    void wrongOrderIsFound() {
        change("a", VERSION, CONTENT, "0");
        change("b", LATER, CONTENT, "1");
        assertThat(contradictions(state("a", found(LATER, CONTENT, "1"), found(VERSION, CONTENT, "0"))))
                .isEmpty();
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0"), found(LATER, CONTENT, "1"))))
                .hasSize(1);
    }

    @Test
    void restoredDatabaseMayLoseOnlyWhatIsLaterThanTheBackup() {
        change("a", VERSION, CONTENT, "0");
        long backup = time;
        change("a", LATER, CONTENT, "1");
        history.forget(backup, time);
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0")))).isEmpty();
        assertThat(contradictions(state("a", found(LATER, CONTENT, "1")))).hasSize(1);
    }

    @Test
    void lostFileOfAnArchiveIsFound() {
        change("a", VERSION, CONTENT, "0");
        change("a", Target.unknownVersion("bucket", "key"), CONTENT, "1");

        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0")))).hasSize(1);
    }

    @Test
    void restoredVersionIsFoundByItsContent() {
        change("a", VERSION, CONTENT, "0");
        State restored = state("a", found(LATER, CONTENT, "0"), found(VERSION, CONTENT, "0"));
        assertThat(contradictions(restored)).hasSize(1);

        change("a", Target.unknownVersion("bucket", "key"), CONTENT, "0");
        assertThat(contradictions(restored)).isEmpty();
        assertThat(contradictions(state("a", found(VERSION, CONTENT, "0"), found(LATER, CONTENT, "0"))))
                .as("the order")
                .hasSize(1);
    }

    @Test
    void restoredVersionMayBelongToAnEarlierRequestWithoutAnswer() {
        Target unknown = Target.unknownVersion("bucket", "key");
        history.begin("a", unknown).with(CONTENT, Attempt.ANY).end(Outcome.UNKNOWN);
        change("a", LATER, CONTENT, "1");
        change("a", unknown, CONTENT, "0");

        assertThat(contradictions(state(
                        "a",
                        found(VERSION.withVersion("v3"), CONTENT, "0"),
                        found(LATER, CONTENT, "1"),
                        found(VERSION, CONTENT, "0"))))
                .isEmpty();
    }

    @Test
    void purgeDeletesEarlierVersionsAndNoLaterOnes() {
        change("a", VERSION, CONTENT, "0");
        change("a", Target.unknownVersion("bucket", "key"), Attempt.PURGE, Attempt.ANY);
        change("a", LATER, CONTENT, "1");

        assertThat(contradictions(state("a", found(LATER, CONTENT, "1")))).isEmpty();
        assertThat(contradictions(state("a"))).hasSize(1);
        assertThat(contradictions(state("a", found(LATER, CONTENT, "1"), found(VERSION, CONTENT, "0"))))
                .hasSize(1);
    }

    @Test
    void snapshotShowsTheContentOfItsTime() {
        Target stored = VERSION.withVersion(Attempt.NULL_VERSION);
        Target snapshot = Target.snapshot("bucket", "first");
        change("a", stored, CONTENT, "0");
        change("a", stored, CONTENT, "1");
        change("a", snapshot, CONTENT, Attempt.EXISTS);
        change("a", stored, CONTENT, "2");
        Found present = found(stored, CONTENT, "2");

        assertThat(contradictions(state("a", present))).as("a lost snapshot").hasSize(1);
        for (String content : List.of(ABSENT, "0", "1", "2")) {
            assertThat(contradictions(state("a", present, found(snapshot, CONTENT, Attempt.EXISTS, "key", content))))
                    .hasSize(content.equals("1") ? 0 : 1);
        }
    }

    private Attempt change(String site, Target target, String property, String value) {
        Attempt attempt = history.begin(site, target).with(property, value);
        attempt.end(Outcome.DONE);
        return attempt;
    }

    private List<String> contradictions(State... states) {
        return history.contradictions(List.of(states));
    }

    private static State state(String site, Found... versions) {
        Map<Target, Map<String, String>> properties = new LinkedHashMap<>();
        Arrays.stream(versions).forEach(version -> properties.put(version.target(), version.properties()));
        return new State(site, properties);
    }

    private static Found found(Target target, String... properties) {
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < properties.length; i += 2) {
            values.put(properties[i], properties[i + 1]);
        }
        return new Found(target, values);
    }
}
