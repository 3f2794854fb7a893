package dev.anvil.storage.engine;

import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.Segment.Flag;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The segments of a drive. Those with dead records are ranked, so that maintenance finds its work without looking at
 * the others. The rank is the dead ratio, or one of the constants. Thread-safe.
 */
final class SegmentTable {
    static final double DROPPING = 4;
    static final double DEAD = 3;
    private static final double COMPACT_SOON = 2;

    private final Map<Integer, Segment> byKey = new ConcurrentHashMap<>();
    private final NavigableSet<Segment> ranked =
            new TreeSet<>(Comparator.comparingDouble(Segment::rank).reversed().thenComparingInt(Segment::number));

    private final Set<Segment> fragmented = new LinkedHashSet<>();

    void add(Segment segment) {
        byKey.put(segment.key(), segment);
    }

    synchronized void remove(Segment segment) {
        byKey.remove(segment.key());
        ranked.remove(segment);
        fragmented.remove(segment);
    }

    @Nullable
    Segment withKey(int key) {
        return byKey.get(key);
    }

    @Nullable
    Segment withNumber(int number) {
        Segment segment = byKey.get(Segment.keyOf(number));
        return segment != null && segment.number() == number ? segment : null;
    }

    /** Returns the segment of a live record. */
    Segment of(long location) {
        Segment segment = byKey.get(RecordLocation.segmentOf(location));
        if (segment == null) {
            throw new IndexException("a segment with live records is missing: " + RecordLocation.unpack(location));
        }
        return segment;
    }

    Collection<Segment> all() {
        return byKey.values();
    }

    /** Called after each change of a segment's counters or flags. */
    synchronized void rank(Segment segment) {
        ranked.remove(segment);
        segment.setRank(rankOf(segment));
        if (segment.rank() > 0) {
            ranked.add(segment);
        }
        if (segment.is(Flag.FRAGMENTED)) {
            fragmented.add(segment);
        }
    }

    synchronized Optional<Segment> firstFragmented(Predicate<Segment> eligible) {
        return fragmented.stream()
                .filter(segment -> !isLeftAlone(segment))
                .filter(eligible)
                .findFirst();
    }

    private static boolean isLeftAlone(Segment segment) {
        return segment.is(Flag.HELD) || segment.is(Flag.EXHAUSTED);
    }

    private static double rankOf(Segment segment) {
        if (segment.isDead()) {
            return segment.is(Flag.DROPPING) ? DROPPING : DEAD;
        }
        if (isLeftAlone(segment)) {
            return 0;
        }
        return segment.is(Flag.COMPACT_SOON) ? COMPACT_SOON : segment.deadRatio();
    }

    /** Returns the eligible segments with the highest ranks. */
    synchronized List<Segment> highest(double minRank, Predicate<Segment> eligible, int limit) {
        return ranked.stream()
                .takeWhile(segment -> segment.rank() >= minRank)
                .filter(eligible)
                .limit(limit)
                .toList();
    }
}
