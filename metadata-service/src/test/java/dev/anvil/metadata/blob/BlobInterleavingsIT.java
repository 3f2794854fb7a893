package dev.anvil.metadata.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobSimulation.DisabledRule;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Executes the real transactions of the catalogue in random orders, as the model does: puts, copies, deletions,
 * multipart uploads, reclaims, repairs, sweeps, unreachable drives, and a crash or pause between any two steps.
 * {@code -Danvil.interleavings=N} sets the number of runs, {@code -Danvil.seed=N} repeats one.
 */
@RunsIn({Level.CI, Level.MODELS})
class BlobInterleavingsIT {
    private static final int RUNS = Integer.getInteger("anvil.interleavings", 60);
    private static final int RUNS_UNTIL_NOTICED = 400;

    @Test
    void referencedShardsAreNeverDeleted() {
        long seed = Long.getLong("anvil.seed", new Random().nextLong());
        System.out.println("-Danvil.seed=" + seed);
        int committed = 0;
        int completed = 0;
        try (RegionalCatalogue catalogue = catalogue()) {
            for (int run = 0; run < RUNS; run++) {
                BlobSimulation simulation = new BlobSimulation(catalogue, new Random(seed + run), DisabledRule.NOTHING);
                assertThat(simulation.run())
                        .as("-Danvil.seed=%d -Danvil.interleavings=1", seed + run)
                        .isEmpty();
                committed += simulation.committed();
                completed += simulation.completed();
            }
            catalogue.usage.aggregate();
            Invariants.hold(catalogue);
        }
        System.out.println(committed + " blobs, " + completed + " completed uploads");
        assertThat(committed).isGreaterThan(RUNS);
        assertThat(completed).as("completed uploads").isGreaterThan(RUNS / 4);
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
        return new RegionalCatalogue(
                new ShardDeletionSafetySettings(Duration.ofHours(24), Duration.ofHours(48), Duration.ZERO));
    }
}
