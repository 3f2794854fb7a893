package dev.anvil.console.preview;

import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The lines to remove and to add to change one text into another. */
public final class TextDiff {
    private static final int MAX_CHANGES = 1_000;

    /** Limits the time, because the number of changes is only known at the end. */
    private static final int MAX_COMPARISONS = 20_000_000;

    /** The number of unchanged lines that are shown around each change. */
    private static final int CONTEXT = 3;

    /** What happens to a line. The names in lower case are parts of CSS classes. */
    public enum LineChange {
        SAME,
        REMOVED,
        ADDED,
        SKIPPED
    }

    /**
     * A line of the comparison.
     *
     * @param text the line; for {@link LineChange#SKIPPED} the number of unchanged lines that are left out
     */
    public record Line(LineChange change, String text) {}

    private static final class TooDifferentException extends RuntimeException {}

    private int comparisons;

    private TextDiff() {}

    /** Returns the changed lines with their surroundings, or empty if there are too many changes. */
    public static Optional<List<Line>> of(String before, String after) {
        try {
            return Optional.of(shortened(new TextDiff()
                    .compare(before.lines().toList(), after.lines().toList())));
        } catch (TooDifferentException _) {
            return Optional.empty();
        }
    }

    private List<Line> compare(List<String> before, List<String> after) {
        requireAtMost(MAX_CHANGES, Math.abs(before.size() - after.size()));
        BitSet removed = new BitSet();
        BitSet added = new BitSet();
        for (Change change : new MyersDiffWithLinearSpace<>(this::areEqual).computeDiff(before, after, null)) {
            removed.set(change.startOriginal, change.endOriginal);
            added.set(change.startRevised, change.endRevised);
        }
        requireAtMost(MAX_CHANGES, removed.cardinality() + added.cardinality());
        List<Line> lines = new ArrayList<>();
        for (int x = 0, y = 0; x < before.size() || y < after.size(); ) {
            if (removed.get(x)) {
                lines.add(new Line(LineChange.REMOVED, before.get(x++)));
            } else if (added.get(y)) {
                lines.add(new Line(LineChange.ADDED, after.get(y++)));
            } else {
                lines.add(new Line(LineChange.SAME, before.get(x++)));
                y++;
            }
        }
        return lines;
    }

    private boolean areEqual(String first, String second) {
        requireAtMost(MAX_COMPARISONS, ++comparisons);
        return first.equals(second);
    }

    private static void requireAtMost(int limit, int count) {
        if (count > limit) {
            throw new TooDifferentException();
        }
    }

    private static List<Line> shortened(List<Line> lines) {
        List<Line> shown = new ArrayList<>();
        for (int start = 0, end; start < lines.size(); start = end) {
            end = start + 1;
            if (lines.get(start).change() != LineChange.SAME) {
                shown.add(lines.get(start));
                continue;
            }
            while (end < lines.size() && lines.get(end).change() == LineChange.SAME) {
                end++;
            }
            int head = start == 0 ? 0 : CONTEXT;
            int tail = end == lines.size() ? 0 : CONTEXT;
            int skipped = end - start - head - tail;
            if (skipped <= 1) {
                shown.addAll(lines.subList(start, end));
            } else {
                shown.addAll(lines.subList(start, start + head));
                shown.add(new Line(LineChange.SKIPPED, Integer.toString(skipped)));
                shown.addAll(lines.subList(end - tail, end));
            }
        }
        return shown;
    }
}
