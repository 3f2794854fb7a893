package dev.anvil.testkit;

import java.util.Random;

/** The seed of this run, from which every random choice of a test derives. {@code anvil test} prints it first. */
public final class Seed {
    public static final String PROPERTY = "anvil.seed";

    private static final long VALUE = Long.getLong(PROPERTY, 1);

    /** Not an interface of JUnit, because {@code anvil test} compiles this class with the JDK alone. */
    public interface Simulation {
        void run(long seed) throws Exception;
    }

    private Seed() {}

    public static long value() {
        return VALUE;
    }

    /** A new generator, so that the choices of a test do not depend on the tests that ran before it. */
    public static Random random() {
        return new Random(VALUE);
    }

    /**
     * Runs a simulation of a {@link SeededTest} with consecutive seeds, and names the one that fails. The seed of a
     * regression is that of the failed simulation, so it runs alone.
     *
     * @return the number of simulations
     */
    public static int simulate(long first, int runs, Simulation simulation) {
        int count = first == VALUE ? runs : 1;
        for (int run = 0; run < count; run++) {
            long seed = first + run;
            try {
                simulation.run(seed);
            } catch (Throwable e) {
                throw new AssertionError(
                        "The simulation with seed " + seed + " failed. Add this seed to the regressions of the test.",
                        e);
            }
        }
        return count;
    }
}
