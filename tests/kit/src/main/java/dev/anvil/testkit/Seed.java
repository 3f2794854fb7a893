package dev.anvil.testkit;

import java.util.Random;

/** The seed of this run, from which every random choice of a test derives. {@code anvil test} prints it first. */
public final class Seed {
    public static final String PROPERTY = "anvil.seed";

    private static final long VALUE = Long.getLong(PROPERTY, 1);

    private Seed() {}

    public static long value() {
        return VALUE;
    }

    /** A new generator, so that the choices of a test do not depend on the tests that ran before it. */
    public static Random random() {
        return new Random(VALUE);
    }
}
