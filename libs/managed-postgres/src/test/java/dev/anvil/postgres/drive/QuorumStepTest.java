package dev.anvil.postgres.drive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.SeededTest;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Simulates commits, lagging standbys, drives that miss records, and restarts, while the wanted quorum changes at
 * random. After every event, a recovery is tried from every subset of the drives.
 */
class QuorumStepTest {
    private static final List<String> DRIVES = List.of("a", "b", "c", "d", "e");
    private static final int EVENTS = 20_000;

    enum Rule {
        RECORD_BEFORE_SETTING,
        EARLIER_COMMITS_FIRST,
        WITNESSES
    }

    @SeededTest
    void aRecoveryThatIsCalledCompleteHasEveryAcknowledgedCommit(long seed) {
        Simulation simulation = new Simulation(seed, EnumSet.allOf(Rule.class));

        assertThat(simulation.findsLoss()).isFalse();
        assertThat(simulation.completeRecoveries).isPositive();
        assertThat(simulation.inForce.number()).isGreaterThan(100);
    }

    @ParameterizedTest
    @EnumSource
    void theSimulationFindsALossWithoutARule(Rule omitted) {
        assertThat(new Simulation(1, EnumSet.complementOf(EnumSet.of(omitted))).findsLoss())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "1, false, 1",
        "3, false, 1",
        "4, false, 2",
        "6, false, 3",
        "1, true, 0",
        "2, true, 0",
        "3, true, 1",
        "4, true, 2"
    })
    void theCatalogueOutlivesAsManyDrivesAsTheObjects(int disks, boolean objectsElsewhere, int required) {
        Set<String> drives = IntStream.range(0, disks).mapToObj(String::valueOf).collect(Collectors.toSet());

        assertThat(Witnesses.of(drives, objectsElsewhere).required()).isEqualTo(required);
    }

    /** Each drive has a standby of the same name. */
    private static final class Simulation {
        private final SplittableRandom random;
        private final Set<Rule> rules;
        private final Map<String, Long> flushed = new HashMap<>();
        private final Map<String, RecoveryRecord> records = new HashMap<>();
        private RecoveryRecord inForce = RecoveryRecord.first("node", 1, Witnesses.NONE, "");
        private Optional<RecoveryRecord> proposed = Optional.empty();
        private Quorum wanted = Quorum.NONE;
        private Quorum setting = Quorum.NONE;
        private OptionalLong settingPosition = OptionalLong.empty();
        private long position;
        private long acknowledged;
        private long completeRecoveries;

        Simulation(long seed, Set<Rule> rules) {
            this.random = new SplittableRandom(seed);
            this.rules = rules;
        }

        boolean findsLoss() {
            for (int event = 0; event < EVENTS; event++) {
                advance();
                if (IntStream.range(1, 1 << DRIVES.size())
                        .mapToObj(Simulation::subset)
                        .anyMatch(this::losesCommits)) {
                    return true;
                }
            }
            return false;
        }

        private void advance() {
            String drive = DRIVES.get(random.nextInt(DRIVES.size()));
            switch (random.nextInt(20)) {
                case 0 -> wanted = Quorum.of(randomDrives());
                case 1 -> {
                    setting = QuorumStep.atStart(inForce.quorum(), proposed.map(RecoveryRecord::quorum));
                    settingPosition = OptionalLong.empty();
                }
                case 2, 3 -> position++;
                case 4, 5, 6, 7 -> flushed.put(drive, position);
                case 8, 9, 10, 11, 12 -> records.put(drive, proposed.orElse(inForce));
                default -> takeStep();
            }
            while (acknowledged < position && setting.isReachedBy(having(acknowledged + 1))) {
                acknowledged++;
            }
        }

        private void takeStep() {
            Set<String> written = drives(drive -> proposed.equals(Optional.ofNullable(records.get(drive))));
            if (proposed.isPresent()
                    && (inForce.witnesses().acceptSuccessorOn(written) || !rules.contains(Rule.WITNESSES))) {
                inForce = proposed.get();
                proposed = Optional.empty();
            }
            if (!rules.contains(Rule.RECORD_BEFORE_SETTING) && !setting.equals(wanted)) {
                configure(wanted);
            }
            QuorumStep step = QuorumStep.next(
                    wanted,
                    inForce.quorum(),
                    proposed.map(RecoveryRecord::quorum),
                    Optional.of(setting).filter(_ -> settingPosition.isPresent()),
                    having(rules.contains(Rule.EARLIER_COMMITS_FIRST) ? settingPosition.orElse(Long.MAX_VALUE) : 0));
            if (step instanceof QuorumStep.WriteRecord(Quorum quorum)) {
                assertThat(proposed).isEmpty();
                proposed = Optional.of(inForce.successor(quorum, Witnesses.of(randomDrives(), false), ""));
            } else if (step instanceof QuorumStep.Configure(Quorum quorum)) {
                configure(quorum);
            }
        }

        private void configure(Quorum quorum) {
            setting = quorum;
            settingPosition = OptionalLong.of(position);
        }

        private boolean losesCommits(Set<String> present) {
            Set<String> withRecord = drives(drive -> present.contains(drive) && records.containsKey(drive));
            boolean complete = withRecord.stream()
                    .map(records::get)
                    .max(RecoveryRecord.OLDEST_FIRST)
                    .filter(newest -> newest.quorum().isCoveredBy(present)
                            && newest.witnesses().ruleOutSuccessor(withRecord))
                    .isPresent();
            completeRecoveries += complete ? 1 : 0;
            return complete && Collections.disjoint(present, having(acknowledged));
        }

        private Set<String> having(long commit) {
            return drives(drive -> flushed.getOrDefault(drive, 0L) >= commit);
        }

        private Set<String> randomDrives() {
            return subset(random.nextInt(1 << DRIVES.size()));
        }

        private static Set<String> subset(int bits) {
            return drives(drive -> (bits >> DRIVES.indexOf(drive) & 1) == 1);
        }

        private static Set<String> drives(Predicate<String> condition) {
            return DRIVES.stream().filter(condition).collect(Collectors.toSet());
        }
    }
}
