package dev.anvil.testkit;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The operations on one key with their answers. It checks that the history is linearizable: that there is an order in
 * which every operation takes effect at one time between its call and its answer. An operation without an answer takes
 * effect at some time after its call, or never (Wing and Gong).
 */
public final class KeyHistory {
    private static final AtomicLong CLOCK = new AtomicLong();
    private static final long NEVER = Long.MAX_VALUE;
    private static final int MAX_STATES = 2_000_000;
    private static final long STACK_BYTES = 256L << 20;

    /**
     * @param expected the value that the operation requires, or with {@code refused} the value that must not be
     * present; null: any
     * @param value the value afterwards; null: unchanged. An empty text means that there is no object
     */
    public record Step(
            @Nullable String expected,
            boolean refused,
            @Nullable String value,
            boolean certain) {
        public static Step read(String value) {
            return new Step(value, false, null, true);
        }

        public static Step write(@Nullable String expected, String value) {
            return new Step(expected, false, value, true);
        }

        public static Step maybeWrite(@Nullable String expected, String value) {
            return new Step(expected, false, value, false);
        }

        public static Step refusedWrite(String expected) {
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
    public final class Open {
        private final long began = CLOCK.incrementAndGet();

        public void end(Step step) {
            add(new Done(step, began, CLOCK.incrementAndGet()));
        }

        /** Records that there will be no answer. */
        public void unknown(Step step) {
            add(new Done(step, began, NEVER));
        }
    }

    public Open begin() {
        return new Open();
    }

    private synchronized void add(Done done) {
        steps.add(done);
    }

    public synchronized int size() {
        return steps.size();
    }

    /** Returns the number of steps without an answer. */
    public synchronized int unknown() {
        return (int) steps.stream().filter(done -> !done.step().certain()).count();
    }

    public synchronized void requireAnOrder(String name) {
        // The search is as deep as the history is long.
        CompletableFuture<Boolean> found = CompletableFuture.supplyAsync(
                () -> new Search().continues(new State(new BitSet(), ""), new BitSet()),
                Thread.ofPlatform().stackSize(STACK_BYTES)::start);
        if (!found.join()) {
            StringBuilder message = new StringBuilder("the history of " + name + " is not linearizable:");
            steps.forEach(done -> message.append("\n  ").append(done));
            throw new AssertionError(message);
        }
    }

    /** @param done the answered steps that have taken effect */
    private record State(BitSet done, String value) {}

    /**
     * A depth-first search. Unanswered steps stay possible forever, so their combinations would grow exponentially.
     * The search therefore uses one only directly before a step that needs it, and only the first of equal ones.
     */
    private final class Search {
        private final List<Done> answered = steps.stream()
                .filter(done -> done.step().certain())
                .sorted(Comparator.comparingLong(Done::ended))
                .toList();
        private final List<Done> unanswered = steps.stream()
                .filter(done -> !done.step().certain())
                .map(this::withoutUnseenValue)
                .toList();

        /** The sets of used unanswered steps with which a state leads nowhere. Using more of them cannot help. */
        private final Map<State, List<BitSet>> deadEnds = new HashMap<>();

        private int visited;

        /** Values that no later step mentions cannot be told apart. */
        private Done withoutUnseenValue(Done write) {
            boolean seen = steps.stream()
                    .anyMatch(other -> other.ended() > write.began()
                            && Objects.equals(
                                    other.step().expected(), write.step().value()));
            return seen ? write : new Done(Step.maybeWrite(write.step().expected(), "(unseen)"), write.began(), NEVER);
        }

        boolean continues(State state, BitSet used) {
            if (state.done().cardinality() == answered.size()) {
                return true;
            }
            List<BitSet> dead = deadEnds.computeIfAbsent(state, _ -> new ArrayList<>());
            if (dead.stream().anyMatch(fewer -> fewer.stream().allMatch(used::get))) {
                return false;
            }
            if (++visited > MAX_STATES) {
                throw new AssertionError("no order was found among the first " + MAX_STATES + " states; it may exist");
            }
            if (continuesWith(state, used, _ -> true)) {
                return true;
            }
            dead.add(used);
            return false;
        }

        private boolean continuesWith(State state, BitSet used, Predicate<Step> eligible) {
            int first = state.done().nextClearBit(0);
            // A step cannot precede another one that ended before it began.
            long firstEnd = answered.get(first).ended();
            for (int i = first; i < answered.size(); i = state.done().nextClearBit(i + 1)) {
                Done next = answered.get(i);
                String value = next.began() < firstEnd && eligible.test(next.step())
                        ? next.step().after(state.value())
                        : null;
                if (value != null && continues(new State(with(state.done(), i), value), used)) {
                    return true;
                }
            }
            Set<Step> tried = new HashSet<>();
            for (int i = used.nextClearBit(0); i < unanswered.size(); i = used.nextClearBit(i + 1)) {
                Done next = unanswered.get(i);
                String value = next.began() < firstEnd && eligible.test(next.step())
                        ? next.step().after(state.value())
                        : null;
                if (value != null
                        && tried.add(next.step())
                        && continuesWith(
                                new State(state.done(), value),
                                with(used, i),
                                step -> step.after(state.value()) == null)) {
                    return true;
                }
            }
            return false;
        }

        private static BitSet with(BitSet set, int index) {
            BitSet larger = (BitSet) set.clone();
            larger.set(index);
            return larger;
        }
    }
}
