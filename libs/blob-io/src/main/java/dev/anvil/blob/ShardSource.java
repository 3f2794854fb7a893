package dev.anvil.blob;

import dev.anvil.model.ShardPlacement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of one shard during the read of a blob, used by the reading thread. It is unused, then active. From there
 * it is either retired (too slow or not needed), and may be activated again if no other shard is left, or failed.
 *
 * <p>A failure concerns one stripe. The units that arrived before it are still used, and the shard may be activated
 * again for a later stripe, unless the drive does not have the shard at all.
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
    private @Nullable ShardDamage damage;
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

    void start(int firstStripe, int stripes, int unitBytes) {
        int thisAttempt = ++attempt;
        state = State.ACTIVE;
        damage = null;
        startedNanos = System.nanoTime();
        int ahead = Math.min(stripes, context.settings().readAheadUnits());
        unrequested = stripes - ahead;
        ShardRead newRead = context.drives()
                .read(new ShardUnitRange(shard, firstStripe, stripes, unitBytes), new ShardRead.Listener() {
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

    /** Returns false if the event belongs to an attempt that has ended. */
    boolean expects(Arrival arrival) {
        return read != null && arrival.attempt() == attempt;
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
        } else if (damage != null && units.isEmpty()) {
            state = State.FAILED;
        }
        return unit;
    }

    /** Ends the attempt. The source stays active until the units that it has received are taken. */
    void fail(ShardDamage cause) {
        damage = cause;
        cancel();
        if (units.isEmpty()) {
            state = State.FAILED;
        }
    }

    /** Returns the reason if the source cannot contribute to the current stripe. */
    Optional<ShardDamage> failure() {
        return state == State.FAILED ? Optional.ofNullable(damage) : Optional.empty();
    }

    /** Permits another attempt for the next stripe. */
    void allowRetry() {
        if (state == State.FAILED && damage != null && damage.failure() != ShardFailure.SHARD_UNKNOWN) {
            state = State.RETRYABLE;
        }
    }

    void retire() {
        cancel();
        // A source that has failed at a later stripe stays the last choice.
        state = damage == null ? State.RETIRED : State.RETRYABLE;
        units.forEach(unit -> unit.bytes().release());
        units.clear();
    }

    private void cancel() {
        ShardRead active = read;
        read = null;
        if (active != null) {
            active.cancel();
        }
    }
}
