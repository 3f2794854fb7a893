package dev.anvil.blob;

import dev.anvil.model.ShardPlacement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of one shard during the read of a blob, used by the reading thread. It is unused, then active. From there
 * it is either retired (too slow or not needed), and may be activated again if no other shard is left, or failed. After
 * a temporary failure it may be activated again for a later stripe.
 */
final class ShardSource {
    private enum State {
        UNUSED,
        ACTIVE,
        RETIRED,
        FAILED,
        RETRYABLE
    }

    /**
     * An event of an attempt: a unit or a failure. Attempts are numbered, so that late events of an earlier attempt are
     * ignored.
     */
    record Arrival(
            ShardSource source,
            int attempt,
            @Nullable FetchedUnit unit,
            @Nullable ShardException failure) {}

    private final BlobIoContext context;
    private final int slot;
    private final ShardPlacement shard;
    private final Consumer<Arrival> arrivals;
    private final Deque<FetchedUnit> units = new ArrayDeque<>();

    private State state = State.UNUSED;
    private @Nullable ShardRead read;
    private boolean lost;
    private int attempt;
    private int unrequested;
    private long startedNanos;

    ShardSource(BlobIoContext context, int slot, ShardPlacement shard, Consumer<Arrival> arrivals) {
        this.context = context;
        this.slot = slot;
        this.shard = shard;
        this.arrivals = arrivals;
    }

    int slot() {
        return slot;
    }

    ShardPlacement shard() {
        return shard;
    }

    boolean isUnused() {
        return state == State.UNUSED;
    }

    boolean isActive() {
        return state == State.ACTIVE;
    }

    boolean isRetired() {
        return state == State.RETIRED;
    }

    boolean isRetryable() {
        return state == State.RETRYABLE;
    }

    void start(int firstStripe, int stripes) {
        int thisAttempt = ++attempt;
        state = State.ACTIVE;
        startedNanos = System.nanoTime();
        int ahead = Math.min(stripes, context.settings().readAheadUnits());
        unrequested = stripes - ahead;
        ShardRead newRead = context.drives()
                .read(new ShardUnitRange(shard, firstStripe, stripes), new ShardRead.Listener() {
                    @Override
                    public void onUnit(FetchedUnit unit) {
                        arrivals.accept(new Arrival(ShardSource.this, thisAttempt, unit, null));
                    }

                    @Override
                    public void onFailure(ShardException failure) {
                        arrivals.accept(new Arrival(ShardSource.this, thisAttempt, null, failure));
                    }
                });
        read = newRead;
        newRead.request(ahead);
    }

    /**
     * Returns how long a caller that started to wait at {@code waitStart} has waited, in nanoseconds of
     * {@code System.nanoTime()}.
     */
    long waitedNanos(long waitStart, long now) {
        return now - (startedNanos - waitStart > 0 ? startedNanos : waitStart);
    }

    /** Returns false if the event belongs to an earlier attempt. */
    boolean expects(Arrival arrival) {
        return state == State.ACTIVE && arrival.attempt() == attempt;
    }

    void add(FetchedUnit unit) {
        units.add(unit);
    }

    boolean has(int stripe) {
        FetchedUnit first = units.peek();
        return first != null && first.stripe() == stripe;
    }

    /** Removes and returns the first unit, and requests another one. */
    FetchedUnit take() {
        FetchedUnit unit = units.remove();
        ShardRead active = read;
        if (unrequested > 0 && active != null) {
            unrequested--;
            active.request(1);
        }
        return unit;
    }

    /** @param isLoss whether the shard itself is lost, so that it must not be read again */
    void fail(boolean isLoss) {
        lost = isLoss;
        stop(State.FAILED);
    }

    /** Permits another attempt after a temporary failure. */
    void allowRetry() {
        if (state == State.FAILED && !lost) {
            state = State.RETRYABLE;
        }
    }

    void retire() {
        stop(State.RETIRED);
    }

    private void stop(State next) {
        ShardRead active = read;
        if (state == State.ACTIVE && active != null) {
            active.cancel();
        }
        state = next;
        units.forEach(unit -> unit.bytes().release());
        units.clear();
    }
}
