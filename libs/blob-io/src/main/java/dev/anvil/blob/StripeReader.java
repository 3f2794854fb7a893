package dev.anvil.blob;

import dev.anvil.blob.BlobIoStatistics.Event;
import dev.anvil.erasure.SlotSet;
import dev.anvil.model.BlobLayout;
import dev.anvil.runtime.background.SingleConsumerQueue;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads enough units of each stripe in a range: those of all wanted slots, or of any {@code k} slots.
 *
 * <p>It starts with the wanted slots. If one of them fails or is late, further slots are requested from the current
 * stripe on, within the budget for hedged reads. The first complete set is used, and the remaining reads are cancelled.
 * The drives send ahead while the caller processes a stripe, up to the read-ahead limit. Used by a single thread; the
 * threads of the drives only add units to the queue.
 *
 * <p>Each stripe is decided on its own: a read fails only after every shard has been tried for that stripe. So a blob
 * is readable even if all of its shards have corrupt units, as long as enough units of each stripe are intact.
 */
final class StripeReader implements AutoCloseable {
    /** How many times the state of drives is checked again during the timeout for drives that are down. */
    private static final int DOWN_CHECKS = 4;

    /** A rotating disk reads up to this many units in one access. */
    private static final int MAX_HEDGE_COST = 32;

    private final BlobIoContext context;
    private final BlobLayout blob;
    private final StripeLayout stripes;
    private final SlotSet wanted;
    private final DamageListener listener;
    private final int end;

    /**
     * The weight of a hedged request in the delay and the budget, which grows with the number of stripes. A long read
     * waits behind other long accesses to the disk, and its hedge adds one more, so it hedges later and less often.
     */
    private final int hedgeCost;

    private final SourceCandidates sources;
    private final SingleConsumerQueue<ShardSource.Arrival> arrivals = new SingleConsumerQueue<>();
    private final Set<ShardDamage> reported = new HashSet<>();
    private final Set<ShardSource> late = new HashSet<>();
    private final List<PooledBytes> pooled = new ArrayList<>();

    private int next;
    private boolean started;
    private volatile boolean closed;

    /**
     * @param wanted the slots that the caller can use directly; if empty, any {@code k} slots will do
     * @param lost slots that are read last; most units of a corrupt shard are still intact
     */
    StripeReader(
            BlobIoContext context,
            BlobLayout blob,
            int firstStripe,
            int end,
            SlotSet wanted,
            SlotSet lost,
            DamageListener listener) {
        this.context = context;
        this.blob = blob;
        this.stripes = StripeLayout.of(blob);
        this.wanted = wanted;
        this.listener = listener;
        this.next = firstStripe;
        this.end = end;
        this.sources = new SourceCandidates(context, blob, lost, this::onArrival);
        this.hedgeCost = Math.clamp(end - firstStripe, 1, MAX_HEDGE_COST);
    }

    boolean hasNext() {
        return next < end;
    }

    /** Returns the next stripe. Its buffers are valid until the next call. */
    Stripe next() {
        releaseBuffers();
        if (!started) {
            started = true;
            List<ShardSource> preferred = sources.preferred(wanted);
            preferred.forEach(source -> start(source, next));
            if (wanted.isEmpty() || preferred.size() < wanted.size()) {
                requestReplacements(next);
            }
        } else if (!isComplete(sources.active())) {
            // A source has delivered the last unit before its failure.
            requestReplacements(next);
        }
        await(next);
        return collect(next++);
    }

    private ByteBuffer lease(int length, boolean forSocket) {
        BufferPool buffers = context.buffers();
        pooled.add(
                forSocket
                        ? buffers.acquireForSocket(length)
                        : PooledBytes.of(buffers.acquire(length), length, buffers));
        return pooled.getLast().view();
    }

    private void start(ShardSource source, int stripe) {
        source.start(stripe, end - stripe, stripes.unitLength(stripe));
    }

    /**
     * Requests further slots until {@code k} active sources are not late. Late sources may still complete the stripe,
     * so hedging is subject to the budget.
     *
     * @return whether there was another slot to request
     */
    private boolean requestReplacements(int stripe) {
        int slow = (int) late.stream().filter(source -> !source.has(stripe)).count();
        int missing = blob.scheme().data() - sources.active().size() + slow;
        List<ShardSource> reserves = sources.reserves();
        List<ShardSource> requested =
                reserves.stream().limit(Math.max(0, missing)).toList();
        if (!isComplete(sources.active())) {
            requested.forEach(source -> start(source, stripe));
        } else if (context.hedgeBudget()
                .tryAcquire(hedgeCost * (requested.size() - insteadOfSlowDrives(requested, stripe)))) {
            context.statistics().add(Event.HEDGED_SHARD, requested.size());
            requested.forEach(source -> start(source, stripe));
        }
        return !reserves.isEmpty();
    }

    /**
     * The number of requests that replace drives already known to be slow from other reads. They do not count against
     * the budget, since a new read would avoid those drives too.
     */
    private int insteadOfSlowDrives(List<ShardSource> requested, int stripe) {
        long slow = late.stream()
                .filter(source -> !source.has(stripe) && isKnownToBeSlow(source))
                .count();
        long good =
                requested.stream().filter(source -> !isKnownToBeSlow(source)).count();
        return (int) Math.min(slow, good);
    }

    private boolean isKnownToBeSlow(ShardSource source) {
        return context.slowDrives().isSlow(source.shard().drive())
                || context.drives().isSuspect(source.shard().drive());
    }

    private void await(int stripe) {
        long delay = context.hedgeDelay().nanos(hedgeCost);
        long waitStart = System.nanoTime();
        Duration readTimeout = context.settings().readTimeout();
        Duration downTimeout = context.settings().downTimeout();
        long deadline = waitStart + readTimeout.toNanos();
        long nextHedge = waitStart + delay;
        long nextDownCheck = waitStart + downTimeout.toNanos();
        while (!isComplete(sources.received(stripe))) {
            if (!isComplete(sources.active())) {
                context.statistics().add(Event.UNREADABLE_BLOB, 1);
                throw new TooFewShardsException(blob, stripe, sources.failures());
            }
            long wakeUp = Math.min(Math.min(nextHedge, nextDownCheck), deadline);
            ShardSource.Arrival arrival = poll(wakeUp - System.nanoTime(), stripe);
            long now = System.nanoTime();
            if (arrival != null) {
                handle(arrival, stripe, arrival.source().waitedNanos(waitStart, now));
            } else if (now - deadline >= 0) {
                timeOut(awaitedLongerThan(readTimeout, stripe, waitStart, now), readTimeout, stripe);
                // A source that was requested only a moment ago has the full timeout as well.
                deadline = now + readTimeout.toNanos() - longestWait(stripe, waitStart, now);
            } else if (now - nextDownCheck >= 0) {
                // This check is repeated, because a drive may be reported down while this read waits.
                nextDownCheck = now + downTimeout.toNanos() / DOWN_CHECKS;
                timeOut(awaitedFromDownDrives(stripe, waitStart, now), downTimeout, stripe);
            } else {
                late.addAll(sources.awaited(stripe));
                nextHedge = requestReplacements(stripe) ? now + delay : deadline;
            }
        }
    }

    /** Returns the awaited sources on drives that are considered down and have exceeded their shorter timeout. */
    private List<ShardSource> awaitedFromDownDrives(int stripe, long waitStart, long now) {
        return awaitedLongerThan(context.settings().downTimeout(), stripe, waitStart, now).stream()
                .filter(source ->
                        !context.drives().isLikelyReachable(source.shard().drive()))
                .toList();
    }

    private List<ShardSource> awaitedLongerThan(Duration timeout, int stripe, long waitStart, long now) {
        return sources.awaited(stripe).stream()
                .filter(source -> source.waitedNanos(waitStart, now) >= timeout.toNanos())
                .toList();
    }

    private long longestWait(int stripe, long waitStart, long now) {
        return sources.awaited(stripe).stream()
                .mapToLong(source -> source.waitedNanos(waitStart, now))
                .max()
                .orElse(0);
    }

    private void timeOut(List<ShardSource> timedOut, Duration timeout, int stripe) {
        ShardException failure = new ShardException(ShardFailure.UNREACHABLE, "no unit within " + timeout);
        timedOut.forEach(source -> onFailure(source, failure, stripe));
    }

    private ShardSource.@Nullable Arrival poll(long nanos, int stripe) {
        try {
            return arrivals.poll(nanos);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new TooFewShardsException(blob, stripe, sources.failures());
        }
    }

    private boolean isComplete(SlotSet slots) {
        return slots.size() >= blob.scheme().data() || (!wanted.isEmpty() && slots.containsAll(wanted));
    }

    private void handle(ShardSource.Arrival arrival, int stripe, long waitedNanos) {
        ShardSource source = arrival.source();
        FetchedUnit unit = arrival.unit();
        if (!source.expects(arrival)) {
            if (unit != null) {
                unit.bytes().release();
            }
        } else if (unit == null) {
            ShardException failure = arrival.failure();
            onFailure(
                    source,
                    failure == null ? new ShardException(ShardFailure.UNREACHABLE, "unknown failure") : failure,
                    stripe);
        } else if (unit.stripe() >= end || unit.length() != stripes.unitLength(unit.stripe())) {
            unit.bytes().release();
            onFailure(
                    source,
                    new ShardException(ShardFailure.CORRUPT, "a unit that does not belong to the blob: " + unit),
                    stripe);
        } else {
            if (!late.contains(source)) {
                context.hedgeDelay().addSample(unit.stripe() == stripe ? waitedNanos : 0);
                context.hedgeBudget().onUnitInTime();
                context.slowDrives().onUnitInTime(source.shard().drive());
            } else if (unit.stripe() == stripe) {
                // Late units count as well. Otherwise the delay would remain low after all drives have become slower,
                // and every read would count as late.
                context.hedgeDelay().addSample(waitedNanos);
            }
            source.add(unit);
        }
    }

    private void onFailure(ShardSource source, ShardException failure, int stripe) {
        ShardDamage damage = new ShardDamage(blob.blob(), source.slot(), source.shard(), failure.failure());
        source.fail(damage);
        late.remove(source);
        // A long read may retry a shard many times.
        if (reported.add(damage)) {
            context.statistics().countDamage(failure.failure());
            listener.onDamage(damage);
        }
        if (!source.isActive()) {
            requestReplacements(stripe);
        }
    }

    /** Takes the units of a complete stripe and cancels the sources that were not needed. */
    private Stripe collect(int stripe) {
        SlotSet present = sources.received(stripe);
        SlotSet used = !wanted.isEmpty() && present.containsAll(wanted)
                ? wanted
                : first(present, blob.scheme().data());
        Stripe result = new Stripe(stripe, blob.scheme().shards(), used, stripes.unitLength(stripe), this::lease);
        for (ShardSource source : sources.all()) {
            if (source.isActive() && used.contains(source.slot())) {
                PooledBytes bytes = source.take().bytes();
                pooled.add(bytes);
                result.put(source.slot(), bytes.view());
            } else if (source.isActive()) {
                if (late.contains(source) && !source.has(stripe)) {
                    context.slowDrives().onSlowRead(source.shard().drive());
                }
                source.retire();
            }
            // The next unit may be intact, or the drive may have recovered. One attempt per stripe limits the retries.
            source.allowRetry();
        }
        late.clear();
        return result;
    }

    private static SlotSet first(SlotSet set, int count) {
        SlotSet first = SlotSet.NONE;
        for (int position : set.positions()) {
            first = first.size() < count ? first.with(position) : first;
        }
        return first;
    }

    private void releaseBuffers() {
        pooled.forEach(PooledBytes::release);
        pooled.clear();
    }

    @Override
    public void close() {
        releaseBuffers();
        sources.all().forEach(ShardSource::retire);
        closed = true;
        releaseArrivals();
    }

    /** Called on a thread of the drive's connection. */
    private void onArrival(ShardSource.Arrival arrival) {
        arrivals.add(arrival);
        if (closed) {
            releaseArrivals();
        }
    }

    private void releaseArrivals() {
        for (ShardSource.Arrival arrival = arrivals.poll(); arrival != null; arrival = arrivals.poll()) {
            if (arrival.unit() != null) {
                arrival.unit().bytes().release();
            }
        }
    }
}
