package dev.anvil.gc.move;

/** How fast a worker may restore redundancy, given the current traffic of clients. */
@FunctionalInterface
public interface RepairPace {

    /** Returns the share of its time that the worker may spend, which is above 0 and at most 1. */
    double currentShare();
}
