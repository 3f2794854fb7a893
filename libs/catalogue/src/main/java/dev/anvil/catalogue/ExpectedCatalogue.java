package dev.anvil.catalogue;

import dev.anvil.model.CatalogueStamp;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeState;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The catalogue that a gateway or a worker works for (docs/PROTOCOL.md, rule OWNER).
 *
 * <p>A metadata service can be connected to an empty or a foreign database. So the drives decide: the expected
 * catalogue is the one that owns most of them. Calls to metadata services and to drives both name it, and either
 * refuses a call for another catalogue than its own. The answer of a metadata service counts only while no drive has an
 * owner, and in a tie.
 *
 * <p>Each change of the expected catalogue begins a new <em>generation</em>. Shards are committed only in the
 * generation in which their write has begun.
 */
public final class ExpectedCatalogue {
    private static final ScopedValue<Long> WRITTEN_IN = ScopedValue.newInstance();

    /** @param stamp null until a drive or a metadata service has named a catalogue */
    private record State(@Nullable CatalogueStamp stamp, boolean ownsDrives, long generation) {}

    private volatile State state = new State(null, false, 0);

    /** The catalogues with the most drives. Guarded by this, like {@link #served}. */
    private List<UUID> owners = List.of();

    private @Nullable CatalogueStamp served;

    /** The last owners remain while the view has no drive that could contradict them. */
    public synchronized void noteView(ClusterView view) {
        List<DriveView> drives = view.nodes().stream()
                .filter(node -> node.state() != NodeState.DECOMMISSIONED)
                .flatMap(node -> node.drives().stream())
                .toList();
        Map<UUID, Integer> counts = new HashMap<>();
        drives.forEach(drive -> drive.details().catalogue().ifPresent(id -> counts.merge(id, 1, Integer::sum)));
        if (!counts.isEmpty() || drives.stream().anyMatch(DriveView::isPresent)) {
            int most = counts.isEmpty() ? 0 : Collections.max(counts.values());
            owners = counts.entrySet().stream()
                    .filter(count -> count.getValue() == most)
                    .map(Map.Entry::getKey)
                    .sorted()
                    .toList();
            decide();
        }
    }

    /** Notes the answer of a metadata service. */
    public synchronized void noteServed(CatalogueStamp stamp) {
        served = stamp;
        decide();
    }

    private void decide() {
        CatalogueStamp next = served;
        if (!owners.isEmpty() && (next == null || !owners.contains(next.catalogue()))) {
            // With the lowest epoch a drive permits reads and writes, but neither a sweep nor a reclaim.
            next = new CatalogueStamp(owners.getFirst(), 0);
        }
        State before = state;
        boolean changed = before.stamp() != null
                && (next == null || !next.catalogue().equals(before.stamp().catalogue()));
        state = new State(next, !owners.isEmpty(), before.generation() + (changed ? 1 : 0));
    }

    /** Returns the stamp for calls to drives. */
    public Optional<CatalogueStamp> stamp() {
        return Optional.ofNullable(state.stamp());
    }

    public boolean ownsDrives() {
        return state.ownsDrives();
    }

    public long generation() {
        return state.generation();
    }

    /** Runs the commit of shards whose write has begun in this generation. */
    public <T> T commit(long generation, Supplier<T> commit) {
        return ScopedValue.where(WRITTEN_IN, generation).call(commit::get);
    }

    /**
     * Returns the catalogue that must answer the call which this thread is about to make. While the drives are unused,
     * any catalogue may answer, except for a commit.
     */
    public Optional<UUID> forCall() {
        State current = state;
        if (WRITTEN_IN.isBound() && WRITTEN_IN.get() != current.generation()) {
            throw RefusalReason.WRONG_CATALOGUE.failure("the catalogue has changed since the shards were written");
        }
        CatalogueStamp stamp = current.stamp();
        return stamp != null && (current.ownsDrives() || WRITTEN_IN.isBound())
                ? Optional.of(stamp.catalogue())
                : Optional.empty();
    }
}
