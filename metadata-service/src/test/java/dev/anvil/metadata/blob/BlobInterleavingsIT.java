package dev.anvil.metadata.blob;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobSimulation.DisabledRule;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Executes the real transactions of the catalogue in random orders, as the model does: puts, copies, deletions,
 * multipart uploads, reclaims, repairs, sweeps, unreachable drives, and a crash or pause between any two steps.
 * {@code -Danvil.interleavings=N} sets the number of runs.
 */
@RunsIn({Level.CI, Level.MODELS})
class BlobInterleavingsIT {
    private static final int RUNS = Integer.getInteger("anvil.interleavings", 60);
    private static final int RUNS_UNTIL_NOTICED = 400;

    /** Each sweep reads the blobs of all earlier runs, so in one catalogue the time would grow quadratically. */
    private static final int RUNS_PER_CATALOGUE = 60;

    @SeededTest
    void referencedShardsAreNeverDeleted(long first) {
        AtomicInteger committed = new AtomicInteger();
        AtomicInteger completed = new AtomicInteger();
        AtomicInteger begun = new AtomicInteger();
        AtomicReference<RegionalCatalogue> catalogue = new AtomicReference<>(catalogue());
        try {
            int runs = Seed.simulate(first, RUNS, seed -> {
                if (begun.incrementAndGet() > RUNS_PER_CATALOGUE) {
                    begun.set(1);
                    try (RegionalCatalogue used = catalogue.getAndSet(catalogue())) {
                        assertInvariants(used);
                    }
                }
                BlobSimulation simulation =
                        new BlobSimulation(requireNonNull(catalogue.get()), new Random(seed), DisabledRule.NOTHING);
                assertThat(simulation.run()).isEmpty();
                committed.addAndGet(simulation.committed());
                completed.addAndGet(simulation.completed());
            });
            assertInvariants(requireNonNull(catalogue.get()));
            // A single run may happen to commit nothing.
            if (runs > 1) {
                assertThat(committed).as("committed blobs").hasValueGreaterThan(runs);
                assertThat(completed).as("completed uploads").hasValueGreaterThan(runs / 4);
            }
        } finally {
            requireNonNull(catalogue.get()).close();
        }
    }

    private static void assertInvariants(RegionalCatalogue catalogue) {
        catalogue.usage.aggregate();
        Invariants.hold(catalogue);
    }

    /** Without any one of the rules a shard is lost, and this test detects it. */
    @ParameterizedTest
    @EnumSource(names = "NOTHING", mode = EnumSource.Mode.EXCLUDE)
    void withoutAnyOfTheRulesAShardIsLost(DisabledRule rule) {
        try (RegionalCatalogue catalogue = catalogue()) {
            Optional<String> lost = Optional.empty();
            for (int seed = 0; seed < RUNS_UNTIL_NOTICED && lost.isEmpty(); seed++) {
                lost = new BlobSimulation(catalogue, new Random(seed), rule).run();
            }
            assertThat(lost).isPresent();
            System.out.println("without " + rule + ": " + lost.get());
        }
    }

    private static RegionalCatalogue catalogue() {
        return new RegionalCatalogue(new ShardAgeSettings(Duration.ofHours(24), Duration.ofHours(48), Duration.ZERO));
    }
}
