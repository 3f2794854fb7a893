package dev.anvil.metadata.linearizability;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The operations on one key with their answers. It checks that the history is linearizable: that there is an order in
 * which every operation takes effect at one time between its call and its answer. An operation without an answer takes
 * effect at some time after its call, or never (Wing and Gong).
 */
final class KeyHistory {
    private static final AtomicLong CLOCK = new AtomicLong();
    private static final long NEVER = Long.MAX_VALUE;
    private static final int MAX_STATES = 2_000_000;

    /**
     * @param expected the value that the operation requires, or with {@code refused} the value that must not be
     * present; null: any
     * @param value the value afterwards; null: unchanged. An empty text means that there is no object
     */
    record Step(
            @Nullable String expected,
            boolean refused,
            @Nullable String value,
            boolean certain) {
        static Step read(String value) {
            return new Step(value, false, null, true);
        }

        static Step write(@Nullable String expected, String value) {
            return new Step(expected, false, value, true);
        }

        static Step maybeWrite(@Nullable String expected, String value) {
            return new Step(expected, false, value, false);
        }

        static Step refusedWrite(String expected) {
            return new Step(expected, true, null, true);
        }

        /** Returns the value after this step, or null if the step is impossible in this state. */
        @Nullable
        String after(String state) {
            if (expected != null && expected.equals(state) == refused) {
                return null;
            }
            return value == null ? state : value;
        }
    }

    private record Done(Step step, long began, long ended) {}

    private final List<Done> steps = new ArrayList<>();

    /** A step without an answer yet. */
    final class Open {
        private final long began = CLOCK.incrementAndGet();

        void end(Step step) {
            add(new Done(step, began, CLOCK.incrementAndGet()));
        }

        /** Records that there will be no answer. */
        void unknown(Step step) {
            add(new Done(step, began, NEVER));
        }
    }

    Open begin() {
        return new Open();
    }

    private synchronized void add(Done done) {
        steps.add(done);
    }

    synchronized int size() {
        return steps.size();
    }

    /** Returns the number of steps without an answer. */
    synchronized int unknown() {
        return (int) steps.stream().filter(done -> !done.step().certain()).count();
    }

    private record State(BitSet done, String value) {}

    synchronized void requireAnOrder(String name) {
        BitSet certain = new BitSet();
        for (int i = 0; i < steps.size(); i++) {
            certain.set(i, steps.get(i).step().certain());
        }
        if (!search(new State(new BitSet(), ""), certain, new HashSet<>())) {
            StringBuilder message = new StringBuilder("the history of " + name + " is not linearizable:");
            steps.forEach(done -> message.append("\n  ").append(done));
            throw new AssertionError(message);
        }
    }

    private boolean search(State state, BitSet certain, Set<State> dead) {
        BitSet open = (BitSet) certain.clone();
        open.andNot(state.done());
        if (open.isEmpty()) {
            return true;
        }
        if (dead.size() > MAX_STATES) {
            throw new AssertionError("no order was found among the first " + MAX_STATES + " states; it may exist");
        }
        // A step cannot precede another one that ended before it began.
        long firstEnd = open.stream().mapToLong(i -> steps.get(i).ended()).min().orElse(NEVER);
        for (boolean sure : new boolean[] {true, false}) {
            for (int i = 0; i < steps.size(); i++) {
                Done next = steps.get(i);
                if (state.done().get(i) || next.step().certain() != sure || next.began() > firstEnd) {
                    continue;
                }
                String value = next.step().after(state.value());
                if (value == null) {
                    continue;
                }
                BitSet done = (BitSet) state.done().clone();
                done.set(i);
                State after = new State(done, value);
                if (!dead.contains(after) && search(after, certain, dead)) {
                    return true;
                }
            }
        }
        dead.add(state);
        return false;
    }
}
